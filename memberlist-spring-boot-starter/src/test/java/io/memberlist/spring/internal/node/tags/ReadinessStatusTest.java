package io.memberlist.spring.internal.node.tags;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.test.TestApplication;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Which statuses of a real readiness group count as up, beside what its probe answers. */
@Tag("boot")
@Tag("sockets")
class ReadinessStatusTest {

  private static volatile String status = "UP";
  private static TestApplication application;

  @Configuration(proxyBeanMethods = false)
  static class Database {
    @Bean
    HealthIndicator database() {
      return () -> Health.status(status).build();
    }
  }

  @BeforeAll
  static void start() {
    var group = "management.endpoint.health.group.readiness.";
    application =
        TestApplication.start(
            List.of(Database.class),
            "management.endpoint.health.status.http-mapping.degraded=503",
            group + "include=database",
            group + "status.order=fatal,busy,down,out-of-service,degraded,up",
            group + "status.http-mapping.fatal=503",
            group + "status.http-mapping.busy=429");
  }

  @AfterAll
  static void stop() {
    application.close();
  }

  @ParameterizedTest
  @CsvSource({
    "UP, 200, true",
    "DEGRADED, 200, true",
    "FATAL, 503, false",
    "BUSY, 429, false",
    "DOWN, 200, false",
    "OUT_OF_SERVICE, 200, false"
  })
  void aGroupIsUpUnlessItsProbeFailsOrItIsDown(String code, int probe, boolean up) {
    status = code;
    var group =
        new ReadinessGroup(
            () -> HealthGroups.status(application.context(), "readiness"),
            () -> Duration.ofSeconds(1),
            () -> {},
            Thread::new,
            () -> 0);

    group.check();

    assertThat(application.get("/actuator/health/readiness").status()).isEqualTo(probe);
    assertThat(group.isUp()).isEqualTo(up);
  }
}
