package io.memberlist.spring.internal.ui;

import io.memberlist.Config;
import io.memberlist.Memberlist;
import io.memberlist.internal.node.JoinProgressSource;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.web.server.ConditionalOnManagementPort;
import org.springframework.boot.actuate.autoconfigure.web.server.ManagementPortType;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.core.env.Environment;
import org.springframework.util.function.SingletonSupplier;

/**
 * Auto-configuration for the live page's data. Its routes are configured separately for Spring MVC
 * and WebFlux. The starter switches it on, by defining an {@link OverviewSource} if {@code
 * memberlist.ui.enabled} is true.
 */
@AutoConfiguration(
    afterName = "io.memberlist.spring.internal.overview.MemberlistOverviewAutoConfiguration")
@ConditionalOnWebApplication
@ConditionalOnBean(value = OverviewSource.class, search = SearchStrategy.CURRENT)
@ConditionalOnSingleCandidate(Memberlist.class)
@EnableConfigurationProperties(MemberlistUiProperties.class)
@ImportRuntimeHints(PageRuntimeHints.class)
public final class MemberlistUiAutoConfiguration {

  @Bean
  @ConditionalOnMissingBean
  Recorders memberlistUiRecorders() {
    return new Recorders();
  }

  /** Records the local node's events, as an event and conflict delegate. */
  @Bean
  ViewRecorder memberlistUiRecorder(
      Recorders recorders, Config config, ObjectProvider<Memberlist> memberlist) {
    return recorders.ofLocal(config.name(), SingletonSupplier.of(memberlist::getObject)::obtain);
  }

  @Bean
  @ConditionalOnMissingBean
  ClusterViews memberlistUiViews(
      Memberlist memberlist,
      ObjectProvider<ShardTable.Source> shards,
      ObjectProvider<OverviewSource> overviews) {
    var overview = Optional.ofNullable(overviews.getIfUnique());
    var source = shards.getIfUnique(() -> List::of);
    return new ClusterViews() {
      @Override
      public List<View> views() {
        return List.of(new View(memberlist.config().name(), memberlist, true));
      }

      @Override
      public List<ShardTable> shards(View view) {
        return source.tables();
      }

      @Override
      public Optional<OverviewSource> overview(View view) {
        return overview;
      }
    };
  }

  @Bean
  @ConditionalOnMissingBean
  UiHub memberlistUiHub(
      ClusterViews views,
      Recorders recorders,
      JoinProgressSource join,
      MemberlistUiProperties properties,
      ObjectProvider<Clock> clock,
      ObjectProvider<EndpointLocation> endpoints,
      PageLocation location,
      Environment environment) {
    var endpoint = endpoints.getIfUnique();
    var path = endpoint == null ? null : endpoint.path();
    var operations = endpoint != null && endpoint.operations() ? location.linkTo(endpoint) : null;
    var application = environment.getProperty("spring.application.name", "application");
    return new UiHub(
        views,
        recorders,
        new PageHead(application, properties.isTraffic(), path, operations),
        join,
        clock.getIfUnique(Clock::systemUTC),
        UiPaths.maxClients(properties));
  }

  @Bean
  PageLocation memberlistUiLocation(
      MemberlistUiProperties properties, ObjectProvider<ManagementPort> managementPort) {
    return PageLocation.of(properties.getPath(), managementPort.getIfAvailable() != null);
  }

  @Bean
  MemberlistUiLifecycle memberlistUiLifecycle(UiHub hub, PageLocation location) {
    return new MemberlistUiLifecycle(hub, location);
  }

  /**
   * Exists if the actuator has a port of its own. It is a bean so that AOT processing decides this
   * when it decides the same for the actuator.
   */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(
      name = "org.springframework.boot.actuate.autoconfigure.web.server.ManagementPortType")
  @ConditionalOnManagementPort(ManagementPortType.DIFFERENT)
  static class ManagementPort {}
}
