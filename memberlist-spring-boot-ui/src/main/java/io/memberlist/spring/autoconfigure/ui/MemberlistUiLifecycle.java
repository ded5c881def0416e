package io.memberlist.spring.autoconfigure.ui;

import io.memberlist.spring.ui.UiHub;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;

/**
 * Closes the open pages before the web server's graceful shutdown, which would wait for their
 * streams. It also logs the page's URL after startup.
 */
final class MemberlistUiLifecycle
    implements SmartLifecycle, ApplicationListener<ApplicationReadyEvent> {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.ui");

  private final UiHub hub;
  private final String path;
  private volatile boolean running;

  MemberlistUiLifecycle(UiHub hub, String path) {
    this.hub = hub;
    this.path = path;
  }

  @Override
  public void start() {
    hub.accept(true);
    running = true;
  }

  @Override
  public void onApplicationEvent(ApplicationReadyEvent event) {
    var environment = event.getApplicationContext().getEnvironment();
    var port = environment.getProperty("local.server.port");
    if (port != null) {
      log.info(
          "Live page (no access control of its own): {}://localhost:{}{}{}/",
          environment.containsProperty("server.ssl.bundle")
                  || environment.containsProperty("server.ssl.key-store")
              ? "https"
              : "http",
          port,
          environment.getProperty(
              "server.servlet.context-path",
              environment.getProperty("spring.webflux.base-path", "")),
          path);
    }
  }

  @Override
  public void stop() {
    running = false;
    hub.stop();
  }

  @Override
  public boolean isRunning() {
    return running;
  }

  /** The page starts after the node, and stops before the node leaves. */
  @Override
  public int getPhase() {
    return DEFAULT_PHASE - 256;
  }
}
