/**
 * Auto-configuration for Spring Cloud discovery and load balancing.
 *
 * <p>Start at {@link
 * io.memberlist.spring.autoconfigure.cloud.MemberlistInstancesAutoConfiguration}.
 */
@NullMarked
package io.memberlist.spring.autoconfigure.cloud;

import org.jspecify.annotations.NullMarked;
