package io.memberlist.libraries;

import io.memberlist.Memberlist;
import java.util.LinkedHashMap;
import java.util.List;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/** An application on free ports of the loopback interface. */
public record Application(ConfigurableApplicationContext context) implements AutoCloseable {

  private static final List<String> DEFAULTS =
      List.of(
          "memberlist.test.enabled=false", // as in production, although the test starter is here
          "memberlist.bind-addr=127.0.0.1",
          "memberlist.bind-port=0",
          "memberlist.preset=local",
          "memberlist.tcp-timeout=30s", // the preset's second is too short for a busy machine
          "memberlist.leave.propagation-delay=0",
          "server.port=0",
          "server.address=127.0.0.1",
          "management.endpoints.web.exposure.include=*",
          "spring.main.banner-mode=off");

  /** Starts an application without a web server; properties have the form {@code name=value}. */
  public static Application start(String... properties) {
    return start("none", List.of(properties));
  }

  static Application startWithWeb(String... properties) {
    return start("servlet", List.of(properties));
  }

  private static Application start(String web, List<String> properties) {
    var arguments = new LinkedHashMap<String, String>();
    for (var group :
        List.of(DEFAULTS, List.of("spring.main.web-application-type=" + web), properties)) {
      group.forEach(property -> arguments.put(property.split("=", 2)[0], "--" + property));
    }
    return new Application(
        SpringApplication.run(Empty.class, arguments.values().toArray(String[]::new)));
  }

  public Memberlist memberlist() {
    return context.getBean(Memberlist.class);
  }

  /** The node's {@code host:port}, for others to join. */
  public String seed() {
    return memberlist().localNode().addressText();
  }

  @Override
  public void close() {
    context.close();
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Empty {}
}
