package io.memberlist.eureka.programs;

import java.util.concurrent.CompletableFuture;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

/** A service that knows nothing of its registry: its class path and properties choose that. */
@EnableAutoConfiguration
@Import(Load.class)
@RestController
public class Service {

  private volatile boolean databaseUp = true;
  private volatile CompletableFuture<?> gate = CompletableFuture.completedFuture(null);

  @Value("${host}")
  private String host;

  public static void main(String[] args) {
    SpringApplication.run(Service.class, args);
    System.out.println("ready");
  }

  /** Eureka lists host names and members list addresses, so the header tells who was asked. */
  @GetMapping("/who")
  String who(@RequestHeader("Host") String calledAs) {
    gate.join();
    if (!databaseUp) {
      throw new ResponseStatusException(HttpStatus.SERVICE_UNAVAILABLE);
    }
    return host + " " + (calledAs.startsWith(host) ? "eureka" : "members");
  }

  @Bean
  HealthIndicator database() {
    return () -> (databaseUp ? Health.up() : Health.down()).build();
  }

  @PostMapping("/database/{up}")
  void setDatabaseUp(@PathVariable boolean up) {
    databaseUp = up;
  }

  /** Nothing could undo this, because the blocked calls use up the server's threads. */
  @PostMapping("/block")
  void block() {
    gate = new CompletableFuture<>();
  }
}
