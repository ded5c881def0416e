package io.memberlist.spring.autoconfigure.cloud;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.context.annotation.Import;

/**
 * Auto-configuration for the reactive Spring Cloud discovery client.
 *
 * @deprecated now part of {@link MemberlistInstancesAutoConfiguration}; retained for applications
 *     that exclude or import it directly
 */
@Deprecated(since = "1.0")
@AutoConfiguration(after = MemberlistInstancesAutoConfiguration.class)
@ConditionalOnClass(ServiceInstance.class)
@Import(MemberlistInstancesAutoConfiguration.class)
public final class MemberlistReactiveDiscoveryClientAutoConfiguration
    implements AopInfrastructureBean {

  MemberlistReactiveDiscoveryClientAutoConfiguration() {}
}
