package io.memberlist.spring.internal.events;

import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.cluster.ClusterEventCodec;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.cluster.ReactiveClusterEventPublisher;
import io.memberlist.spring.internal.boot3.Jackson2Mapping;
import io.memberlist.spring.internal.codec.JsonClusterEventCodec;
import io.memberlist.spring.internal.codec.RecordClusterEventCodec;
import io.memberlist.spring.internal.config.conditions.ConditionalOnNotInherited;
import io.memberlist.spring.internal.config.conditions.ConditionalOnSwitch;
import io.memberlist.spring.internal.json.Jackson3Mapping;
import io.memberlist.spring.internal.node.access.ConditionalOnFeatureNode;
import io.memberlist.spring.internal.node.access.FeatureNode;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.util.function.SingletonSupplier;

/** Auto-configuration for cluster-wide application events. */
@AutoConfiguration(after = MemberlistAutoConfiguration.class)
@ConditionalOnFeatureNode
@ConditionalOnSwitch(value = "memberlist.cluster-events.enabled", byDefault = true)
@EnableConfigurationProperties(MemberlistClusterEventsProperties.class)
@Lazy(false) // The constructor may have to fail the start.
public final class MemberlistClusterEventsAutoConfiguration {

  private static final String ONLY_IN_BOOT_3 = "org.springframework.boot.BootstrapRegistry";

  static final String TYPES = "memberlistClusterEventTypes";

  MemberlistClusterEventsAutoConfiguration(ApplicationContext context) {
    ChildListeners.refuseIn(context);
  }

  /**
   * Creates the registry of event types. Binds {@code base-packages} directly, because AOT
   * processing creates this bean without binding any properties bean.
   */
  @Bean(TYPES)
  @Lazy
  @ConditionalOnNotInherited
  ClusterEventTypes memberlistClusterEventTypes(
      ApplicationContext context, Environment environment) {
    List<String> packages =
        Binder.get(environment)
            .bind("memberlist.cluster-events.base-packages", Bindable.listOf(String.class))
            .orElseGet(List::of);
    boolean only = !packages.isEmpty();
    if (!only && AutoConfigurationPackages.has(context)) {
      packages = AutoConfigurationPackages.get(context);
    }
    return ClusterEventTypes.heardIn(context, context.getClassLoader(), packages, only);
  }

  /**
   * Creates the Jackson 3 codec. It has no order, so that the application's own codecs come first.
   * The method's signature uses no Jackson type, because Jackson may be missing.
   */
  @Bean
  @Lazy
  @ConditionalOnClass(name = "tools.jackson.databind.json.JsonMapper")
  @ConditionalOnMissingClass(ONLY_IN_BOOT_3)
  ClusterEventCodec memberlistJacksonClusterEventCodec(BeanFactory beans) {
    return new JsonClusterEventCodec(Jackson3Mapping::standard, beans);
  }

  /** Creates the codec for Spring Boot 3.5, which configures Jackson 2 instead of Jackson 3. */
  @Bean("memberlistJacksonClusterEventCodec")
  @Lazy
  @ConditionalOnClass(name = {"com.fasterxml.jackson.databind.ObjectMapper", ONLY_IN_BOOT_3})
  ClusterEventCodec memberlistJackson2ClusterEventCodec(BeanFactory beans) {
    return new JsonClusterEventCodec(Jackson2Mapping::standard, beans);
  }

  /** Creates the codec for Spring Boot 4 with Jackson 2 alone, whose mapper only hides. */
  @Bean("memberlistJacksonClusterEventCodec")
  @Lazy
  @ConditionalOnClass(name = "com.fasterxml.jackson.databind.ObjectMapper")
  @ConditionalOnMissingClass({"tools.jackson.databind.json.JsonMapper", ONLY_IN_BOOT_3})
  ClusterEventCodec memberlistRecordClusterEventCodec(BeanFactory beans) {
    return new RecordClusterEventCodec(beans);
  }

  @Bean
  @ConditionalOnMissingBean(ClusterEventPublisher.class)
  ClusterEvents memberlistClusterEvents(
      ObjectProvider<FeatureNode> features,
      ObjectProvider<ClusterEventTypes> types,
      ObjectProvider<ClusterEventCodec> codecs,
      MemberlistClusterEventsProperties properties,
      ApplicationContext context) {
    int maxBytes = Math.toIntExact(properties.getMaxSize().toBytes());
    return new ClusterEvents(
        SingletonSupplier.of(() -> features.getObject().node()),
        types::getObject,
        () ->
            Stream.concat(codecs.orderedStream(), Stream.of(new RecordClusterEventCodec()))
                .toList(),
        maxBytes,
        properties.isPublishLocally(),
        context);
  }

  /** Creates the reactive publisher. It is lazy, because it watches R2DBC's savepoints. */
  @Bean
  @Lazy
  @ConditionalOnClass(name = "reactor.core.publisher.Mono")
  @ConditionalOnSingleCandidate(ClusterEvents.class)
  @ConditionalOnMissingBean
  ReactiveClusterEventPublisher memberlistReactiveClusterEventPublisher(BeanFactory beans) {
    return beans.getBean(ClusterEvents.class).reactive();
  }
}
