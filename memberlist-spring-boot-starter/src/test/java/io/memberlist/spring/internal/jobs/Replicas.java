package io.memberlist.spring.internal.jobs;

import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.cluster.MemberlistCoordinator;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

/** Instances with jobs on loopback. */
final class Replicas {

  static final AutoConfigurations STARTER =
      AutoConfigurations.of(
          MemberlistAutoConfiguration.class, MemberlistCoordinatorAutoConfiguration.class);

  private Replicas() {}

  static String[] settings(String name) {
    return new String[] {
      "memberlist.name=" + name,
      "memberlist.bind-addr=127.0.0.1",
      "memberlist.bind-port=0",
      "memberlist.leave.propagation-delay=0",
      "memberlist.coordinator.settle-time=0"
    };
  }

  static ApplicationContextRunner named(String name) {
    return new ApplicationContextRunner()
        .withConfiguration(STARTER)
        .withPropertyValues(settings(name));
  }

  static String seeds(ApplicationContext other) {
    return "memberlist.join.seeds=" + other.getBean(Memberlist.class).localNode().addressText();
  }

  static void awaitCoordinator(String name, ApplicationContext context) {
    var coordinator = context.getBean(MemberlistCoordinator.class);
    await(() -> coordinator.current().equals(Optional.of(name)));
  }

  /** Waits for what is bound to happen, on however busy a machine. */
  static void await(Callable<Boolean> condition) {
    Awaitility.await()
        .pollInterval(Duration.ofMillis(10))
        .atMost(Duration.ofSeconds(25))
        .until(condition);
  }
}
