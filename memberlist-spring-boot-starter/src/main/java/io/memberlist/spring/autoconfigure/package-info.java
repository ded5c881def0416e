/**
 * Auto-configuration of a node. Start at {@link
 * io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration}.
 *
 * <ul>
 *   <li>{@link io.memberlist.spring.autoconfigure.MemberlistProperties}, its base class {@link
 *       io.memberlist.spring.autoconfigure.MemberlistConfigProperties}, and {@link
 *       io.memberlist.spring.autoconfigure.MemberlistDiscoveryProperties} hold the properties.
 *   <li>Define a {@link io.memberlist.spring.autoconfigure.MemberlistConfigCustomizer}, {@link
 *       io.memberlist.spring.autoconfigure.MemberlistConnectionDetails} or {@link
 *       io.memberlist.spring.autoconfigure.SeedProvider} bean to configure the node in code.
 *   <li>Inject {@link io.memberlist.spring.autoconfigure.NodeTags} to change tags at runtime,
 *       {@link io.memberlist.spring.autoconfigure.MemberlistLifecycle} and {@link
 *       io.memberlist.spring.autoconfigure.MemberlistShutdownLifecycle} to start and stop the node
 *       yourself, and {@link io.memberlist.spring.autoconfigure.MemberlistEventPublisher} to wait
 *       for the delivery of events.
 *   <li>Among other exceptions, a failed start can throw {@link
 *       io.memberlist.spring.autoconfigure.InvalidMemberlistPropertyException}, {@link
 *       io.memberlist.spring.autoconfigure.InvalidMemberlistKeyException} or {@link
 *       io.memberlist.spring.autoconfigure.NotEnoughSeedsException}.
 * </ul>
 */
@NullMarked
package io.memberlist.spring.autoconfigure;

import org.jspecify.annotations.NullMarked;
