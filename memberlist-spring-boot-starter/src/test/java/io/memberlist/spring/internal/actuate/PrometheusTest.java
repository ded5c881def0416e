package io.memberlist.spring.internal.actuate;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.test.TestApplication;
import java.util.Arrays;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The meters as Prometheus sees them. */
@Tag("sockets")
class PrometheusTest {

  private static TestApplication application;
  private static String scraped;

  @BeforeAll
  static void scrape() {
    application = TestApplication.start("memberlist.name=orders-1", "memberlist.probe-interval=0");
    scraped = application.get("/actuator/prometheus").text();
  }

  @AfterAll
  static void end() {
    application.close();
  }

  @Test
  void everyMeterHasAHelpText() {
    assertThat(scraped.lines().filter(line -> line.startsWith("# HELP memberlist_")))
        .hasSizeGreaterThan(25)
        .allMatch(line -> line.matches("# HELP \\S+ \\S.*"));
  }

  @Test
  void countersBeginWithZero() {
    var counters =
        Arrays.stream(scraped.split("\n"))
            .filter(line -> line.matches("memberlist_[a-z_]+_total\\{.*"))
            .filter(line -> !line.startsWith("memberlist_msg_alive")) // the own one
            .toList();

    assertThat(counters).hasSizeGreaterThan(25).allMatch(line -> line.endsWith(" 0.0"));
    assertThat(scraped)
        .contains("memberlist_node_instances{name=\"memberlist\",node_state=\"alive\"} 1.0");
  }

  @Test
  void noTagHoldsANodesName() {
    assertThat(scraped.lines().filter(line -> line.startsWith("memberlist_")))
        .isNotEmpty()
        .noneMatch(line -> line.contains("orders-1") || line.contains("127.0.0.1"));
  }
}
