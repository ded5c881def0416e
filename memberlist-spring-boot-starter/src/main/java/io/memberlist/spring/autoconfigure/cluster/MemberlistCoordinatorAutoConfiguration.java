package io.memberlist.spring.autoconfigure.cluster;

import io.memberlist.Memberlist;
import io.memberlist.Tags;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.autoconfigure.NodeTags;
import io.memberlist.spring.autoconfigure.announce.ServiceAnnouncement;
import io.memberlist.spring.cluster.MemberlistCoordinator;
import io.memberlist.spring.cluster.RunOnCoordinatorPostProcessor;
import io.memberlist.spring.discovery.ServiceTags;
import io.memberlist.spring.internal.ApplicationInstances;
import java.util.stream.Stream;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/** Auto-configuration for choosing a coordinator among the instances of the application. */
@AutoConfiguration(after = MemberlistAutoConfiguration.class)
@ConditionalOnBean(MemberlistAutoConfiguration.class)
@ConditionalOnSingleCandidate(Memberlist.class)
@EnableConfigurationProperties(MemberlistCoordinatorProperties.class)
public final class MemberlistCoordinatorAutoConfiguration {

  private static final int MOST_BYTES = 512;

  MemberlistCoordinatorAutoConfiguration() {}

  /** Not lazy even if everything else is: who listens to its events does not ask for it. */
  @Bean
  @Lazy(false)
  @ConditionalOnMissingBean
  MemberlistCoordinator memberlistCoordinator(
      ObjectProvider<Memberlist> memberlist,
      MemberlistCoordinatorProperties properties,
      ApplicationEventPublisher publisher,
      ObjectProvider<ServiceAnnouncement> announcement,
      NodeTags tags,
      Environment environment) {
    if (announcement.getIfAvailable() == null) {
      tags.beforeAnnouncing(() -> describe(tags, memberlist, environment));
    }
    return new MemberlistCoordinator(memberlist::getObject, properties, tags, publisher);
  }

  /**
   * Names the application and its start to a starting node, by which its instances know one another
   * where it is not announced as a service. Others do not call it, as it is never up for them.
   */
  private static void describe(
      NodeTags tags, ObjectProvider<Memberlist> memberlist, Environment environment) {
    try {
      var node = memberlist.getIfUnique();
      if (node != null && node.status() != Memberlist.Status.STOPPED) {
        return;
      }
    } catch (BeansException e) {
      // it starts while its bean is made
    }
    tags.announce(ServiceTags.APP, ApplicationInstances.nameIn(environment));
    tags.announce(ServiceTags.SINCE, Long.toString(System.currentTimeMillis()));
    tags.announce(ServiceTags.UP, "0");
    if (Tags.encode(tags.all()).length > MOST_BYTES) { // the application's own need the room
      Stream.of(ServiceTags.APP, ServiceTags.SINCE, ServiceTags.UP)
          .forEach(tag -> tags.announce(tag, null));
    }
  }

  @Bean
  @ConditionalOnMissingBean
  static RunOnCoordinatorPostProcessor memberlistRunOnCoordinatorPostProcessor(
      ObjectProvider<MemberlistCoordinator> coordinator) {
    return new RunOnCoordinatorPostProcessor(coordinator::getObject);
  }
}
