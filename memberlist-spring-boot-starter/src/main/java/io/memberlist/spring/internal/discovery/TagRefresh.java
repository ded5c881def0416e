package io.memberlist.spring.internal.discovery;

import io.memberlist.Memberlist;
import io.memberlist.NodeMetadataException;
import io.memberlist.spring.internal.node.tags.AnnouncedTags;
import io.memberlist.spring.internal.node.tags.MemberlistDiscoveryProperties;
import io.memberlist.spring.internal.node.tags.ServiceAnnouncement;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.env.Environment;

/**
 * Announces the tags and discovery properties that a refresh has changed. It binds them itself,
 * because Spring Cloud may rebind the property beans only after this listener has run.
 */
final class TagRefresh
    implements ApplicationListener<EnvironmentChangeEvent>, AopInfrastructureBean {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.discovery");

  private final Memberlist memberlist;
  private final AnnouncedTags tags;
  private final ObjectProvider<ServiceAnnouncement> announcement;
  private final Environment environment;

  TagRefresh(
      Memberlist memberlist,
      AnnouncedTags tags,
      ObjectProvider<ServiceAnnouncement> announcement,
      Environment environment) {
    this.memberlist = memberlist;
    this.tags = tags;
    this.announcement = announcement;
    this.environment = environment;
  }

  @Override
  public void onApplicationEvent(EnvironmentChangeEvent event) {
    var binder = Binder.get(environment);
    var configured = binder.bind("memberlist.tags", Bindable.mapOf(String.class, String.class));
    try {
      if (tags.reconfigure(configured.orElseGet(Map::of))) {
        ServiceAnnouncement.broadcast(memberlist);
      }
    } catch (NodeMetadataException e) {
      log.warn("The refreshed 'memberlist.tags' are ignored: {}", e.getMessage());
    }
    var discovery =
        binder.bindOrCreate("memberlist.discovery", MemberlistDiscoveryProperties.class);
    var violations = discovery.violations();
    if (violations.isEmpty()) {
      announcement.ifAvailable(target -> target.reconfigure(discovery));
    } else {
      log.warn("The refreshed 'memberlist.discovery' properties are not announced: {}", violations);
    }
  }
}
