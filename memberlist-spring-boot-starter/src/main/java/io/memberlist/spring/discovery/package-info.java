/**
 * Exposes cluster members as Spring Cloud service instances.
 *
 * <p>Start at {@link io.memberlist.spring.discovery.Instances}; {@link
 * io.memberlist.spring.discovery.ServiceTags} is the only class that does not need Spring Cloud.
 * Any member with the right tags is an instance, even a Serf agent. {@code boot.app} is the name of
 * the service and {@code boot.port} the port. {@code boot.secure}, {@code boot.mgmt} and {@code
 * boot.mgmt.path} (the actuator), {@code boot.host} and {@code zone} are optional, and {@code
 * boot.up=0} means that it takes no requests.
 */
@NullMarked
package io.memberlist.spring.discovery;

import org.jspecify.annotations.NullMarked;
