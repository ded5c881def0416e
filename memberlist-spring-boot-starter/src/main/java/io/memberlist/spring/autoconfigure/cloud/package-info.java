/**
 * {@link io.memberlist.spring.autoconfigure.cloud.MemberlistInstancesAutoConfiguration} configures
 * Spring Cloud discovery and load balancing, and {@link
 * io.memberlist.spring.autoconfigure.cloud.MemberlistCloudAutoConfiguration} integrates with the
 * rest of Spring Cloud.
 *
 * <p>Exclude the deprecated {@link
 * io.memberlist.spring.autoconfigure.cloud.MemberlistDiscoveryClientAutoConfiguration}, {@link
 * io.memberlist.spring.autoconfigure.cloud.MemberlistReactiveDiscoveryClientAutoConfiguration} or
 * {@link io.memberlist.spring.autoconfigure.cloud.MemberlistLoadBalancerAutoConfiguration} to
 * disable just that discovery client or the load balancing.
 */
@NullMarked
package io.memberlist.spring.autoconfigure.cloud;

import org.jspecify.annotations.NullMarked;
