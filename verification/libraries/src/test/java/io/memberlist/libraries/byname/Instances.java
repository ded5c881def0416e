package io.memberlist.libraries.byname;

import io.memberlist.Memberlist;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;

/** Instances of one application, on free ports of the loopback interface. */
final class Instances {

  private Instances() {}

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Shop {}

  /** Prepares an instance, by default without a web server. */
  static SpringApplicationBuilder named(String name) {
    return new SpringApplicationBuilder(Shop.class)
        .properties(
            "memberlist.test.enabled=false", // as in production, although the test starter is here
            "memberlist.name=" + name,
            "memberlist.bind-addr=127.0.0.1",
            "memberlist.bind-port=0",
            "memberlist.tcp-timeout=30s", // for a busy machine
            "memberlist.leave.propagation-delay=0",
            "server.address=127.0.0.1",
            "server.port=0",
            "spring.application.name=shop",
            "spring.main.banner-mode=off",
            "spring.main.web-application-type=none");
  }

  /** Returns the property with which another instance joins this one. */
  static String joining(ApplicationContext seed) {
    return "memberlist.join.seeds=" + seed.getBean(Memberlist.class).localNode().addressText();
  }

  /** Waits for what is bound to happen, on however busy a machine. */
  static ConditionFactory await() {
    return Awaitility.await().atMost(Duration.ofSeconds(30));
  }
}
