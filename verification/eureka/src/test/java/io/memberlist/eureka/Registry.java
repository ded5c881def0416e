package io.memberlist.eureka;

import io.memberlist.eureka.programs.EurekaServer;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;

/** A way for callers to find instances, with its settings. */
enum Registry {
  MEMBERS(Duration.ZERO, "", ""),

  /**
   * News passes the server's cache (30 s), the next fetch (30 s) and the balancer's cache (35 s).
   */
  EUREKA(Duration.ofSeconds(95), "", ""),

  /** Eureka adds a renewed lease's duration twice, so the setting of 5 s gives a lease of 10 s. */
  TUNED(
      Duration.ofSeconds(6),
      """
      eureka.server.use-read-only-response-cache=false
      eureka.server.enable-self-preservation=false
      eureka.server.eviction-interval-timer-in-ms=1000
      """,
      """
      eureka.instance.lease-renewal-interval-in-seconds=5
      eureka.instance.lease-expiration-duration-in-seconds=5
      eureka.client.registry-fetch-interval-seconds=5
      eureka.client.initial-instance-info-replication-interval-seconds=5
      eureka.client.instance-info-replication-interval-seconds=5
      eureka.client.healthcheck.enabled=true
      spring.cloud.loadbalancer.cache.enabled=false
      """);

  /** The longest time that an orderly change takes to reach a caller. */
  final Duration delay;

  private final String server;
  private final String client;

  Registry(Duration delay, String server, String client) {
    this.delay = delay;
    this.server = server;
    this.client = client;
  }

  void startServer(Host host) throws IOException {
    host.configure(
        """
        server.port=8761
        eureka.client.register-with-eureka=false
        eureka.client.fetch-registry=false
        eureka.instance.hostname=${host}
        """,
        clientOf(host),
        server);
    host.start(EurekaServer.class, Set.of(Library.EUREKA_CLIENT, Library.EUREKA_SERVER));
  }

  /** Returns the properties of a client of the Eureka server on a host. */
  String clientOf(Host server) {
    return client
        + "eureka.client.service-url.defaultZone=http://"
        + server.name()
        + ":8761/eureka";
  }
}
