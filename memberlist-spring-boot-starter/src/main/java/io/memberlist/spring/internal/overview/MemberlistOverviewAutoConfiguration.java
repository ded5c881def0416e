package io.memberlist.spring.internal.overview;

import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.internal.cache.UnsharedCaches;
import io.memberlist.spring.internal.config.conditions.ConditionalOnSwitch;
import io.memberlist.spring.internal.node.access.ConditionalOnFeatureNode;
import io.memberlist.spring.internal.node.access.FeatureNode;
import io.memberlist.spring.internal.ownership.NodeOwnership;
import io.memberlist.spring.internal.ui.OverviewSource;
import io.memberlist.spring.internal.ui.UiHub;
import jakarta.servlet.http.HttpSessionEvent;
import jakarta.servlet.http.HttpSessionListener;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.context.annotation.Lazy;

/**
 * Auto-configuration for the overview of all instances, and for the advice that is logged when a
 * second instance appears.
 */
@AutoConfiguration(after = MemberlistAutoConfiguration.class)
@ConditionalOnFeatureNode
@ImportRuntimeHints(ComparedSettings.Hints.class)
public final class MemberlistOverviewAutoConfiguration {

  MemberlistOverviewAutoConfiguration() {}

  /**
   * Creates the overview eagerly, because it must answer the other instances' requests for a status
   * report.
   */
  @Bean
  @Lazy(false)
  Overview memberlistOverview(FeatureNode features, ConfigurableApplicationContext context) {
    // Ownership is not injected, because creating that bean makes this instance own keys.
    return new Overview(
        features.node(),
        context,
        () -> NodeOwnership.ownershipIn(context.getBeanFactory()),
        () -> UnsharedCaches.in(context.getBeanFactory()));
  }

  @Lazy
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(UiHub.class)
  @ConditionalOnSwitch("memberlist.ui.enabled")
  static class LivePage {

    @Bean
    OverviewSource memberlistUiOverview(Overview overview) {
      return new OverviewSource(overview::survey, overview::owner);
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
  static class Sessions {

    /**
     * Tells the overview about the first HTTP session. It looks the overview up lazily, because the
     * web server creates its listeners before other beans.
     */
    @Bean
    static HttpSessionListener memberlistSessionListener(ObjectProvider<Overview> overview) {
      return new HttpSessionListener() {
        private volatile boolean told;

        @Override
        public void sessionCreated(HttpSessionEvent event) {
          if (!told) {
            told = true;
            overview.ifAvailable(Overview::servletSessionCreated);
          }
        }
      };
    }
  }
}
