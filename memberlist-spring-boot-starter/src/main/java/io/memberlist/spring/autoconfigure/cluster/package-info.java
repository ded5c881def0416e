/**
 * Auto-configuration for the features that span the instances of a cluster.
 *
 * <p>{@link io.memberlist.spring.autoconfigure.cluster.MemberlistClusterEventsAutoConfiguration}
 * configures cluster events from {@link
 * io.memberlist.spring.autoconfigure.cluster.MemberlistClusterEventsProperties}, and {@link
 * io.memberlist.spring.autoconfigure.cluster.MemberlistCoordinatorAutoConfiguration} the
 * coordinator from {@link
 * io.memberlist.spring.autoconfigure.cluster.MemberlistCoordinatorProperties}.
 *
 * <p>{@link io.memberlist.spring.autoconfigure.cluster.MemberlistCacheEvictionAutoConfiguration}
 * shares the evictions of the caches that {@link
 * io.memberlist.spring.autoconfigure.cluster.MemberlistCacheEvictionProperties} selects.
 *
 * <p>{@link io.memberlist.spring.autoconfigure.cluster.MemberlistOwnershipAutoConfiguration}
 * configures ownership from {@link
 * io.memberlist.spring.autoconfigure.cluster.MemberlistOwnershipProperties}.
 *
 * <p>{@link io.memberlist.spring.autoconfigure.cluster.MemberlistKeyRotationAutoConfiguration} lets
 * the node take part in changing the key of the whole cluster.
 *
 * <p>{@link io.memberlist.spring.autoconfigure.cluster.MemberlistWebSocketAutoConfiguration}
 * connects the STOMP brokers of the instances, and {@link
 * io.memberlist.spring.autoconfigure.cluster.MemberlistBusAutoConfiguration} sends the events of
 * Spring Cloud Bus through the cluster.
 */
@NullMarked
package io.memberlist.spring.autoconfigure.cluster;

import org.jspecify.annotations.NullMarked;
