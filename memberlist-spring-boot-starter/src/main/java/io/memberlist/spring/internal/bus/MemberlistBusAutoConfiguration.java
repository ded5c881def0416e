package io.memberlist.spring.internal.bus;

import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.autoconfigure.MemberlistProperties;
import io.memberlist.spring.internal.boot3.Jackson2Mapping;
import io.memberlist.spring.internal.codec.JsonClusterEventCodec;
import io.memberlist.spring.internal.json.Jackson3Mapping;
import io.memberlist.spring.internal.node.access.FeatureNode;
import io.memberlist.spring.internal.relay.LossMeters;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.cloud.bus.BusBridge;
import org.springframework.cloud.bus.BusConsumer;
import org.springframework.cloud.bus.BusProperties;
import org.springframework.cloud.bus.ServiceMatcher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.Ordered;
import org.springframework.messaging.converter.MessageConverter;

/**
 * Auto-configuration that sends the events of Spring Cloud Bus through the cluster, unless there is
 * another {@code BusBridge}.
 */
@AutoConfiguration(
    after = MemberlistAutoConfiguration.class,
    afterName = {
      "org.springframework.cloud.bus.BusAutoConfiguration",
      "org.springframework.cloud.bus.BusStreamAutoConfiguration"
    })
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@ConditionalOnClass(BusBridge.class)
@ConditionalOnBean(BusConsumer.class)
@ConditionalOnMissingBean(BusBridge.class)
@ImportRuntimeHints(MemberlistBusBridge.Hints.class)
public final class MemberlistBusAutoConfiguration {

  private static final String CONVERTER = "busJsonConverter";

  MemberlistBusAutoConfiguration() {}

  @Bean
  @Lazy(false)
  @ConditionalOnBean(MemberlistAutoConfiguration.class)
  @ConditionalOnSingleCandidate(Memberlist.class)
  MemberlistBusBridge memberlistBusBridge(
      FeatureNode node,
      BusConsumer consumer,
      ServiceMatcher matcher,
      ConfigurableApplicationContext context) {
    if (!context.containsBean(CONVERTER)) {
      throw new IllegalStateException(
          "Spring Cloud Bus needs Jackson to send its events. Add spring-boot-starter-json");
    }
    var json =
        SpringBootVersion.getVersion().startsWith("3.")
            ? new JsonClusterEventCodec(Jackson2Mapping::standard, context)
            : new JsonClusterEventCodec(Jackson3Mapping::standard, context);
    var codec = new BusCodec(json, context.getBean(CONVERTER, MessageConverter.class));
    var destination = context.getBean(BusProperties.class).getDestination();
    return new MemberlistBusBridge(node, destination, codec, consumer, matcher);
  }

  /**
   * Delivers bus events only to this instance if the node is disabled, because Spring Cloud Bus
   * does not start without a bridge.
   */
  @Bean
  @Lazy(false)
  @ConditionalOnMissingBean(MemberlistAutoConfiguration.class)
  BusBridge memberlistLocalBusBridge(BusConsumer consumer) {
    LoggerFactory.getLogger("io.memberlist.spring.cluster")
        .info("The node is disabled, so the events of Spring Cloud Bus stay on this instance");
    return consumer::accept;
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "io.micrometer.core.instrument.binder.MeterBinder")
  @ConditionalOnBean(MemberlistAutoConfiguration.class)
  @ConditionalOnSingleCandidate(Memberlist.class)
  static class Meters {

    @Bean
    LossMeters memberlistBusMeters(MemberlistBusBridge bridge, MemberlistProperties properties) {
      return new LossMeters(bridge.losses(), properties.getMetricLabels());
    }
  }
}
