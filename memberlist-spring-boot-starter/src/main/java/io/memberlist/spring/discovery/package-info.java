/**
 * Exposes cluster members as Spring Cloud service instances.
 *
 * <p>{@link io.memberlist.spring.discovery.MemberlistDiscoveryClient} and {@link
 * io.memberlist.spring.discovery.MemberlistReactiveDiscoveryClient} return each as a {@link
 * io.memberlist.spring.discovery.MemberlistServiceInstance}. {@link
 * io.memberlist.spring.discovery.MemberlistRegistration} describes the local instance, and {@link
 * io.memberlist.spring.discovery.MemberlistServiceRegistry} takes it out of service.
 *
 * <p>Any member with the tags in {@link io.memberlist.spring.discovery.ServiceTags} is an instance,
 * even a Serf agent. {@code boot.app} is the name of the service and {@code boot.port} the port.
 * {@code boot.secure}, {@code boot.mgmt} and {@code boot.mgmt.path} (the actuator), {@code
 * boot.host} and {@code zone} are optional, and {@code boot.up=0} means that it takes no requests.
 */
@NullMarked
package io.memberlist.spring.discovery;

import org.jspecify.annotations.NullMarked;
