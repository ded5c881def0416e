/**
 * Auto-configuration for cluster events and the coordinator, controlled by properties.
 *
 * <p>Start at {@link
 * io.memberlist.spring.autoconfigure.cluster.MemberlistClusterEventsAutoConfiguration}.
 */
@NullMarked
package io.memberlist.spring.autoconfigure.cluster;

import org.jspecify.annotations.NullMarked;
