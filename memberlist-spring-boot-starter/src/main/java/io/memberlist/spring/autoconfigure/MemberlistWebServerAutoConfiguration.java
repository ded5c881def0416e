package io.memberlist.spring.autoconfigure;

import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.announce.ServiceAnnouncement;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.web.server.context.WebServerInitializedEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/**
 * Auto-configuration that announces the web server's port.
 *
 * @deprecated now part of {@link MemberlistAutoConfiguration}; retained for applications that
 *     exclude or import it directly
 */
@Deprecated(since = "1.0")
@AutoConfiguration(after = MemberlistAutoConfiguration.class)
@Import(MemberlistAutoConfiguration.class)
public final class MemberlistWebServerAutoConfiguration {

  MemberlistWebServerAutoConfiguration() {}

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(WebServerInitializedEvent.class)
  @ConditionalOnWebApplication
  @ConditionalOnSingleCandidate(Memberlist.class)
  static final class PortsConfiguration {

    @Bean
    @ConditionalOnMissingBean
    MemberlistWebServerPorts memberlistWebServerPorts(
        ObjectProvider<ServiceAnnouncement> announcement, ApplicationContext context) {
      return new MemberlistWebServerPorts(announcement, context);
    }
  }
}
