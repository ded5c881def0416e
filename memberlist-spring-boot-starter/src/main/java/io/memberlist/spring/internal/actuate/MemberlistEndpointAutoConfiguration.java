package io.memberlist.spring.internal.actuate;

import io.memberlist.Memberlist;
import io.memberlist.cluster.keys.KeyRotation;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.autoconfigure.MemberlistLifecycle;
import io.memberlist.spring.autoconfigure.MemberlistProperties;
import io.memberlist.spring.cluster.MemberlistCoordinator;
import io.memberlist.spring.internal.config.conditions.ConditionalOnSwitch;
import io.memberlist.spring.internal.node.events.MemberlistEventPublisher;
import io.memberlist.spring.internal.node.join.JoinBoard;
import io.memberlist.spring.internal.node.join.Seeds;
import io.memberlist.spring.internal.node.lifecycle.MemberlistShutdownLifecycle;
import io.memberlist.spring.internal.node.tags.AnnouncedTags;
import io.memberlist.spring.internal.overview.Overview;
import io.memberlist.spring.internal.ownership.NodeOwnership;
import io.memberlist.spring.internal.status.FeatureStatus;
import io.memberlist.spring.internal.ui.EndpointLocation;
import io.memberlist.spring.internal.ui.UiHub;
import java.util.LinkedHashMap;
import java.util.Map;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.expose.EndpointExposure;
import org.springframework.boot.actuate.autoconfigure.endpoint.web.WebEndpointProperties;
import org.springframework.boot.actuate.autoconfigure.info.ConditionalOnEnabledInfoContributor;
import org.springframework.boot.actuate.autoconfigure.info.InfoContributorFallback;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.info.InfoContributor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/** Auto-configuration for {@code /actuator/memberlist}, if exposed, and the info contributor. */
@AutoConfiguration(after = MemberlistAutoConfiguration.class)
@ConditionalOnClass({Endpoint.class, ConditionalOnAvailableEndpoint.class})
@ConditionalOnSingleCandidate(Memberlist.class)
public final class MemberlistEndpointAutoConfiguration {

  MemberlistEndpointAutoConfiguration() {}

  /** Defines the info contributor if {@code management.info.memberlist.enabled} is true. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnEnabledInfoContributor(
      value = "memberlist",
      fallback = InfoContributorFallback.DISABLE)
  static class Info {
    @Bean
    @ConditionalOnMissingBean(name = "memberlistInfoContributor")
    InfoContributor memberlistInfoContributor(Memberlist memberlist) {
      return builder -> builder.withDetail("memberlist", details(memberlist));
    }

    private static Map<String, Object> details(Memberlist memberlist) {
      var details = new LinkedHashMap<String, Object>();
      var version = Memberlist.class.getPackage().getImplementationVersion();
      details.put("version", version == null ? "development" : version);
      details.put("name", memberlist.config().name());
      memberlist
          .node(memberlist.config().name())
          .ifPresent(local -> details.put("address", local.addressText()));
      details.put("members", memberlist.numMembers());
      details.put("protocolVersion", memberlist.config().protocolVersion());
      return details;
    }
  }

  /** Tells the live page where the endpoint is, if it is exposed over HTTP. */
  @Lazy
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(UiHub.class)
  @ConditionalOnSwitch("memberlist.ui.enabled")
  @ConditionalOnAvailableEndpoint(
      endpoint = MemberlistEndpoint.class,
      exposure = EndpointExposure.WEB)
  static class LivePage {

    @Bean
    EndpointLocation memberlistUiEndpoint(Environment environment) {
      var web =
          Binder.get(environment)
              .bindOrCreate("management.endpoints.web", WebEndpointProperties.class);
      var path =
          web.getBasePath() + "/" + web.getPathMapping().getOrDefault("memberlist", "memberlist");
      return new EndpointLocation(
          path.replaceAll("/+", "/"), WriteAccess.of(environment).granted());
    }
  }

  /** Defines the endpoint, also for a node that the application defines itself. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnAvailableEndpoint(MemberlistEndpoint.class)
  @ConditionalOnBean(MemberlistAutoConfiguration.class)
  static class Exposed {

    /** Creates the event history eagerly, so that it sees the node's first event. */
    @Bean
    @Lazy(false)
    static RecentEvents memberlistEventHistory() {
      return new RecentEvents();
    }

    @Bean
    @ConditionalOnMissingBean
    MemberlistEndpoint memberlistEndpoint(
        Memberlist memberlist,
        MemberlistProperties properties,
        Environment environment,
        JoinBoard board,
        Seeds seeds,
        ObjectProvider<MemberlistEventPublisher> publisher,
        ObjectProvider<MemberlistLifecycle> lifecycle,
        ObjectProvider<MemberlistShutdownLifecycle> shutdown,
        ObjectProvider<AnnouncedTags> tags,
        ObjectProvider<KeyRotation> rotation,
        ObjectProvider<MemberlistCoordinator> coordinator,
        ConfigurableListableBeanFactory beans,
        ObjectProvider<Overview> overview,
        RecentEvents events) {
      return new MemberlistEndpoint(
          memberlist,
          () ->
              MemberlistDescriptor.of(
                  memberlist,
                  board.status(),
                  seeds.configured(),
                  publisher.stream().toList(),
                  FeatureStatus.problemsOfAll(beans),
                  coordinator.getIfUnique(),
                  NodeOwnership.ownershipIn(beans).orElse(null)),
          new ConfigReport(memberlist, properties, environment),
          new NodeOperations(memberlist, seeds::forJoin, lifecycle, shutdown, tags.getIfUnique()),
          new KeyOperations(memberlist),
          new ClusterKeyOperations(memberlist, board, rotation.getIfUnique()),
          events,
          new OverviewOperations(overview),
          new JobOperations(coordinator));
    }

    @Bean
    @ConditionalOnMissingBean
    MemberlistEndpointWebExtension memberlistEndpointWebExtension(
        MemberlistEndpoint endpoint,
        Memberlist memberlist,
        JoinBoard board,
        Seeds seeds,
        Environment environment) {
      return new MemberlistEndpointWebExtension(
          endpoint, memberlist, board, seeds, WriteAccess.of(environment));
    }

    @Bean
    @ConditionalOnAvailableEndpoint(
        endpoint = MemberlistEndpoint.class,
        exposure = EndpointExposure.JMX)
    MemberlistEndpointJmxExtension memberlistEndpointJmxExtension(
        MemberlistEndpoint endpoint, Environment environment) {
      return new MemberlistEndpointJmxExtension(endpoint, WriteAccess.of(environment));
    }
  }
}
