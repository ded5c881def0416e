/**
 * Exposes cluster members as Spring Cloud service instances. Start at {@code Instances}.
 *
 * <p>{@code MemberlistInstancesAutoConfiguration} configures discovery and load balancing, and
 * {@code MemberlistCloudAutoConfiguration} integrates with the rest of Spring Cloud. {@code
 * MemberlistRegistration} describes the local instance, and {@code MemberlistServiceRegistry} takes
 * it out of service.
 *
 * <p>The load balancer gets its instances from {@code OrderedRegistries}, checked against what the
 * cluster knows. {@code RecentlyGone} remembers instances that are gone, for that check, the last
 * resort and monitors. {@code RecentFailures} puts failing ones last.
 *
 * <p>Any member with the tags in {@code ServiceTags} is an instance, even a Serf agent. {@code
 * boot.app} is the name of the service and {@code boot.port} the port. {@code boot.secure}, {@code
 * boot.mgmt} and {@code boot.mgmt.path} (the actuator), {@code boot.host} and {@code zone} are
 * optional, and {@code boot.up=0} means that it takes no requests.
 */
@NullMarked
package io.memberlist.spring.internal.discovery;

import org.jspecify.annotations.NullMarked;
