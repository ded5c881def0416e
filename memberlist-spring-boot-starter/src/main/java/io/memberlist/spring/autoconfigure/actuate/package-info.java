/**
 * The actuator endpoint {@code memberlist} and the info contributor.
 *
 * <p>Start at {@link io.memberlist.spring.autoconfigure.actuate.MemberlistEndpoint}. Responses are
 * machine-readable, so fields may be added, but keep their names and order. Absent ones are left
 * out. Instants and durations are formatted here, so that they do not depend on the application's
 * Jackson. Request bodies are flat objects, because Boot reads them as maps of strings. Every
 * blocking operation has a timeout.
 */
@NullMarked
package io.memberlist.spring.autoconfigure.actuate;

import org.jspecify.annotations.NullMarked;
