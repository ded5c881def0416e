/**
 * Configures the node. {@link io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration} is
 * the starter's entry.
 *
 * <ul>
 *   <li>{@link io.memberlist.spring.autoconfigure.MemberlistProperties} and its base class {@link
 *       io.memberlist.spring.autoconfigure.MemberlistConfigProperties} hold the node's properties.
 *   <li>Define a {@link io.memberlist.spring.autoconfigure.MemberlistConfigCustomizer}, {@link
 *       io.memberlist.spring.autoconfigure.MemberlistConnectionDetails} or {@link
 *       io.memberlist.spring.autoconfigure.SeedProvider} bean to configure the node in code.
 *   <li>Inject {@link io.memberlist.spring.autoconfigure.NodeTags} to change tags at runtime, and
 *       {@link io.memberlist.spring.autoconfigure.MemberlistLifecycle} to start and stop the node
 *       yourself.
 * </ul>
 */
@NullMarked
package io.memberlist.spring.autoconfigure;

import org.jspecify.annotations.NullMarked;
