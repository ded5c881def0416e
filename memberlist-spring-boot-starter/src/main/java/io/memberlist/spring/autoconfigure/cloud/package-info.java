/**
 * {@link io.memberlist.spring.autoconfigure.cloud.MemberlistInstancesAutoConfiguration} configures
 * Spring Cloud discovery and load balancing, and {@link
 * io.memberlist.spring.autoconfigure.cloud.MemberlistCloudAutoConfiguration} integrates with the
 * rest of Spring Cloud.
 */
@NullMarked
package io.memberlist.spring.autoconfigure.cloud;

import org.jspecify.annotations.NullMarked;
