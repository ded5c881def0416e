package io.memberlist.spring.autoconfigure;

import io.memberlist.Internal;
import io.memberlist.spring.autoconfigure.announce.ServiceAnnouncement;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.web.server.context.WebServerInitializedEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;

/**
 * Passes the ports of the main and management web servers to the service announcement.
 *
 * @deprecated {@link ServiceAnnouncement} reads both ports from the environment; retained for
 *     applications that inject this bean
 * @hidden
 */
@Internal
@Deprecated(since = "1.0")
public final class MemberlistWebServerPorts
    implements ApplicationListener<WebServerInitializedEvent>, AopInfrastructureBean {

  private static final String MANAGEMENT = "management";

  private final ObjectProvider<ServiceAnnouncement> announcement;
  private final ApplicationContext context;

  MemberlistWebServerPorts(
      ObjectProvider<ServiceAnnouncement> announcement, ApplicationContext context) {
    this.announcement = announcement;
    this.context = context;
  }

  /** Reports the port if the server belongs to this context or to the actuator's child context. */
  @Override
  public void onApplicationEvent(WebServerInitializedEvent event) {
    var source = event.getApplicationContext();
    int port = event.getWebServer().getPort();
    if (source == context) {
      announcement.ifAvailable(target -> target.webServerListens(port));
    } else if (source.getParent() == context && MANAGEMENT.equals(source.getServerNamespace())) {
      announcement.ifAvailable(target -> target.managementServerListens(port));
    }
  }
}
