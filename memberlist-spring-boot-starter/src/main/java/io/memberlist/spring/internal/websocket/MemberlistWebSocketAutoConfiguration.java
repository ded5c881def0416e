package io.memberlist.spring.internal.websocket;

import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.autoconfigure.MemberlistProperties;
import io.memberlist.spring.internal.aot.FrozenSettings;
import io.memberlist.spring.internal.config.conditions.ConditionalOnSwitch;
import io.memberlist.spring.internal.node.access.ConditionalOnFeatureNode;
import io.memberlist.spring.internal.node.tags.Identity;
import io.memberlist.spring.internal.relay.LossMeters;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;

/** Auto-configuration that lets the simple STOMP broker reach the clients of all instances. */
@AutoConfiguration(after = MemberlistAutoConfiguration.class)
@ConditionalOnClass(name = "org.springframework.messaging.simp.SimpMessagingTemplate")
@ConditionalOnSwitch("memberlist.websocket.enabled")
@ConditionalOnFeatureNode
public final class MemberlistWebSocketAutoConfiguration {

  MemberlistWebSocketAutoConfiguration() {}

  /**
   * Creates the relay, or returns null if it is disabled. The property is checked again here so
   * that an AOT-built application can disable the relay at run time.
   */
  @Bean
  @Lazy(false)
  @Nullable WebSocketRelay memberlistWebSocketRelay(ConfigurableApplicationContext context) {
    if (!context.getEnvironment().getProperty(FrozenSettings.WEBSOCKET, Boolean.class, true)) {
      return null;
    }
    return new WebSocketRelay(context, Identity.in(context).application());
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "io.micrometer.core.instrument.binder.MeterBinder")
  static class Meters {

    @Bean
    @Nullable LossMeters memberlistWebSocketMeters(
        ObjectProvider<WebSocketRelay> relays, MemberlistProperties properties) {
      var relay = relays.getIfAvailable();
      return relay == null ? null : new LossMeters(relay.losses(), properties.getMetricLabels());
    }
  }
}
