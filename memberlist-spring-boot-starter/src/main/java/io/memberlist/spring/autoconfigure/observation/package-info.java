/**
 * Auto-configuration for observing the node when a Micrometer observation registry is present.
 *
 * <p>Start at {@link
 * io.memberlist.spring.autoconfigure.observation.MemberlistObservationAutoConfiguration}.
 */
@NullMarked
package io.memberlist.spring.autoconfigure.observation;

import org.jspecify.annotations.NullMarked;
