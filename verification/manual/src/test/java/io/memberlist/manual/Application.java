package io.memberlist.manual;

import io.memberlist.Memberlist;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/** The reader's application, on free ports of the loopback interface. */
record Application(ConfigurableApplicationContext context) implements AutoCloseable {

  private static final HttpClient CLIENT = HttpClient.newHttpClient();
  private static final List<String> DEFAULTS =
      List.of(
          "memberlist.test.enabled=false", // as in production, although the test starter is here
          "memberlist.bind-addr=127.0.0.1",
          "memberlist.bind-port=0",
          "memberlist.preset=local",
          "memberlist.tcp-timeout=30s", // the preset's second is too short for a busy machine
          "memberlist.leave.propagation-delay=0",
          "spring.cloud.bus.enabled=false",
          "server.port=0",
          "server.address=127.0.0.1",
          "management.endpoints.web.exposure.include=*",
          "spring.main.banner-mode=off");

  /** Starts an application without a web server; properties have the form {@code name=value}. */
  static Application start(String... properties) {
    return start("none", List.of(properties));
  }

  /** Starts an application that exposes all endpoints of the actuator. */
  static Application startWithWeb(String... properties) {
    return start("servlet", List.of(properties));
  }

  /** Starts a web application that has beans and settings of its own. */
  static Application startWithWeb(SpringApplication application, Map<String, String> settings) {
    var arguments = new LinkedHashMap<String, String>();
    DEFAULTS.forEach(property -> arguments.put(property.split("=", 2)[0], "--" + property));
    settings.forEach((name, value) -> arguments.put(name, "--" + name + "=" + value));
    return new Application(application.run(arguments.values().toArray(String[]::new)));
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

  Memberlist memberlist() {
    return context.getBean(Memberlist.class);
  }

  /** The node's {@code host:port}, for others to join. */
  String seed() {
    return memberlist().localNode().addressText();
  }

  /** Sends a request; an empty text means that it has no body. */
  HttpResponse<String> send(String method, String path, String json) {
    var port = context.getEnvironment().getRequiredProperty("local.server.port");
    var request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
            .method(method, BodyPublishers.ofString(json));
    if (!json.isEmpty()) {
      request.header("Content-Type", "application/json");
    }
    try {
      return CLIENT.send(request.build(), BodyHandlers.ofString());
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(method + " " + path + " failed", e);
    }
  }

  /** Sends a GET request with one header. */
  HttpResponse<String> get(String path, String header, String value) {
    var port = context.getEnvironment().getRequiredProperty("local.server.port");
    var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path));
    return CLIENT.sendAsync(request.header(header, value).build(), BodyHandlers.ofString()).join();
  }

  @Override
  public void close() {
    context.close();
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Empty {}
}
