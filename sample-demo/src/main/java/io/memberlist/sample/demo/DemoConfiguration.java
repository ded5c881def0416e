package io.memberlist.sample.demo;

import io.memberlist.Memberlist;
import io.memberlist.cluster.Ownership;
import io.memberlist.cluster.keys.KeyRotation;
import io.memberlist.sample.PriceList;
import io.memberlist.spring.cluster.ClusterEventCodec;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.internal.overview.Overview;
import io.memberlist.spring.internal.ui.OverviewSource;
import io.memberlist.spring.internal.ui.Recorders;
import io.memberlist.transport.NetTransport;
import io.memberlist.transport.TransportFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;

/** Configures the demo nodes and their controls, unless {@code sample.demo-nodes=0}. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnDemoNodes
@EnableConfigurationProperties(DemoProperties.class)
class DemoConfiguration {

  private static final Logger log = LoggerFactory.getLogger(DemoConfiguration.class);

  @Bean
  DemoNetwork demoNetwork() {
    return new DemoNetwork();
  }

  /** Wraps the transport of the application's own node, so that partitions affect it too. */
  @Bean
  TransportFactory demoTransport(DemoNetwork network) {
    var link = new DemoLink(network);
    return context ->
        new DemoTransport(NetTransport.factory().create(context), link, context.nodeName());
  }

  @Bean
  DemoNodes demoNodes(
      DemoProperties properties,
      Memberlist memberlist,
      Recorders recorders,
      DemoNetwork network,
      DemoEvents events,
      DemoPrices.Database database,
      ConfigurableEnvironment environment) {
    var application =
        environment.getProperty(
            "memberlist.discovery.service-id",
            environment.getRequiredProperty("spring.application.name"));
    return new DemoNodes(
        properties.demoNodes(),
        application,
        memberlist,
        recorders,
        network,
        events,
        (node, nodeEvents) -> DemoPrices.contextOf(node, nodeEvents, database, environment));
  }

  @Bean
  DemoWork demoWork(DemoNodes nodes, PriceList prices, Recorders recorders) {
    return new DemoWork(nodes, prices, recorders);
  }

  @Bean
  DemoEvents demoEvents(
      Recorders recorders,
      ObjectProvider<Memberlist> memberlist,
      ObjectProvider<DemoNodes> nodes,
      ObjectProvider<ClusterEventCodec> codecs) {
    return new DemoEvents(
        recorders,
        memberlist::getObject,
        () -> nodes.getObject().observers(),
        codecs.orderedStream().toList());
  }

  @Bean
  DemoKeys demoKeys(
      Memberlist memberlist, ObjectProvider<KeyRotation> rotation, Recorders recorders) {
    return new DemoKeys(memberlist, rotation.getIfAvailable(), recorders);
  }

  @Bean
  DemoViews memberlistUiViews(
      DemoNodes nodes,
      Recorders recorders,
      DemoWork work,
      Ownership ownership,
      OverviewSource overview) {
    return new DemoViews(nodes, recorders, work, ownership, overview);
  }

  @Bean
  DemoCommands demoCommands(
      DemoNodes nodes,
      DemoKeys keys,
      DemoWork work,
      Recorders recorders,
      ClusterEventPublisher publisher,
      Overview overview) {
    return new DemoCommands(nodes, keys, work, recorders, publisher, overview);
  }

  @Bean
  DemoGuard demoGuard(DemoProperties properties, Environment environment) {
    var address = environment.getProperty("server.address", "all addresses");
    log.info(
        "Demo controls enabled, listening on {}",
        address.equals(DemoNodes.LOOPBACK) ? "loopback only" : address);
    return new DemoGuard(properties.allowedHosts());
  }
}
