/**
 * Failure analysis that explains why the node could not be configured or started, and how to fix
 * it.
 *
 * <p>Registered in {@code META-INF/spring.factories}. Start at {@link
 * io.memberlist.spring.diagnostics.PropertyOrigins} for how a value is traced to its file.
 */
@NullMarked
package io.memberlist.spring.diagnostics;

import org.jspecify.annotations.NullMarked;
