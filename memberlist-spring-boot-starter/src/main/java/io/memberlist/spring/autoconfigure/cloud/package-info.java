/**
 * {@link io.memberlist.spring.autoconfigure.cloud.MemberlistInstancesAutoConfiguration} configures
 * Spring Cloud discovery and load balancing.
 *
 * <p>Exclude the deprecated {@link
 * io.memberlist.spring.autoconfigure.cloud.MemberlistDiscoveryClientAutoConfiguration}, {@link
 * io.memberlist.spring.autoconfigure.cloud.MemberlistReactiveDiscoveryClientAutoConfiguration} or
 * {@link io.memberlist.spring.autoconfigure.cloud.MemberlistLoadBalancerAutoConfiguration} to
 * disable one part of it.
 */
@NullMarked
package io.memberlist.spring.autoconfigure.cloud;

import org.jspecify.annotations.NullMarked;
