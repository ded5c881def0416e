package io.memberlist.spring.internal.node;

import io.memberlist.Config;
import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** What the tests start: nodes on the loopback interface, any free port, with the fast preset. */
public final class Nodes {

  public static final String[] LOOPBACK = {
    "memberlist.bind-addr=127.0.0.1",
    "memberlist.bind-port=0",
    "memberlist.preset=local",
    "memberlist.tcp-timeout=30s", // the preset's second is too short for a busy machine
    "memberlist.leave.propagation-delay=0",
    "memberlist.join.retry.delay=50ms",
    "memberlist.join.retry.max-delay=100ms",
    "memberlist.join.retry.jitter=0",
  };

  private Nodes() {}

  /** The starter's main auto-configuration alone. */
  public static ApplicationContextRunner runner() {
    return new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(MemberlistAutoConfiguration.class))
        .withPropertyValues(LOOPBACK);
  }

  /** A node without Spring, for others to join. */
  public static Memberlist plain(String name) {
    return Memberlist.create(config(name).build());
  }

  public static Config.Builder config(String name) {
    return Config.local()
        .name(name)
        .bindAddr("127.0.0.1")
        .bindPort(0)
        .tcpTimeout(Duration.ofSeconds(30));
  }

  /** Where others reach it. */
  public static String address(Memberlist node) {
    return node.localNode().addressText();
  }

  /** Waits for what is bound to happen, on however busy a machine. */
  public static ConditionFactory await() {
    return Awaitility.await().atMost(Duration.ofSeconds(30)).pollInterval(Duration.ofMillis(10));
  }
}
