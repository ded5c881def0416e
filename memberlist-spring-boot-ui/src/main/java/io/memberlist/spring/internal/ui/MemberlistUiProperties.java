package io.memberlist.spring.internal.ui;

import org.springframework.boot.context.properties.ConfigurationProperties;

/** Properties {@code memberlist.ui.*}: the live page. */
@ConfigurationProperties("memberlist.ui")
public class MemberlistUiProperties {

  /** Whether to serve the live page. It shows all members and has no access rules of its own. */
  private boolean enabled;

  /**
   * Path of the live page. If the actuator has a port of its own, the page is on that port; the
   * prefix "server:", as in "server:/memberlist", keeps it on the application's.
   */
  private String path = "/memberlist";

  /** How many pages may be open at once, 1 to 256. */
  private int maxClients = 16;

  /** Whether to sample individual messages while a page is open. */
  private boolean traffic = true;

  public boolean isEnabled() {
    return enabled;
  }

  public void setEnabled(boolean enabled) {
    this.enabled = enabled;
  }

  public String getPath() {
    return path;
  }

  public void setPath(String path) {
    this.path = path;
  }

  public int getMaxClients() {
    return maxClients;
  }

  public void setMaxClients(int maxClients) {
    this.maxClients = maxClients;
  }

  public boolean isTraffic() {
    return traffic;
  }

  public void setTraffic(boolean traffic) {
    this.traffic = traffic;
  }
}
