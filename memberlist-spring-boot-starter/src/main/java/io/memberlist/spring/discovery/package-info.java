/**
 * {@link io.memberlist.spring.discovery.MemberlistDiscoveryClient} lists the members of the cluster
 * as Spring Cloud service instances.
 */
@NullMarked
package io.memberlist.spring.discovery;

import org.jspecify.annotations.NullMarked;
