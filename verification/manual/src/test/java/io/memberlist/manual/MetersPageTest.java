package io.memberlist.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.cluster.Ownership;
import io.memberlist.spring.cluster.RunOnCoordinator;
import io.memberlist.spring.request.ClusterRequests;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import tools.jackson.databind.json.JsonMapper;

/** The monitoring page, the alerts and the dashboard name the meters as Prometheus sees them. */
@Tag("sockets")
class MetersPageTest {

  private static final Pattern METRIC = Pattern.compile("memberlist_[a-z_]+");
  private static final Pattern TABLE_ROW =
      Pattern.compile("\\| `memberlist\\.[a-z.]+` \\| `(memberlist_[a-z_]+)");
  private static String scraped;

  @BeforeAll
  static void scrape() {
    try (var application =
        Application.startWithWeb(
            "memberlist.websocket.enabled=true",
            "memberlist.trusted-network=true",
            "memberlist.cache-eviction.enabled=true",
            "spring.main.sources=" + Features.class.getName())) {
      scraped = application.send("GET", "/actuator/prometheus", "").body();
    }
  }

  /** Uses the features whose meters exist only then. */
  @EnableCaching
  @EnableScheduling
  static class Features {

    @Bean
    CacheManager cacheManager() {
      return new ConcurrentMapCacheManager("prices");
    }

    @Bean
    Reports reports(Ownership ownership, ClusterRequests requests) {
      return new Reports();
    }
  }

  static class Reports {

    @Scheduled(cron = "0 0 2 1 1 *")
    @RunOnCoordinator
    public void send() {}
  }

  private static Set<String> scrapedNames() {
    return Arrays.stream(scraped.split("\n"))
        .filter(line -> !line.startsWith("#"))
        .map(METRIC::matcher)
        .filter(Matcher::lookingAt)
        .map(Matcher::group)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** A timer or summary has three names, none of them its own. */
  private static boolean scraped(String name) {
    var names = scrapedNames();
    return names.contains(name) || names.contains(name + "_count");
  }

  @Test
  void theTableOfThePageHasAllNamesAndNoOthers() {
    var documented =
        Pages.read("reference/monitoring.md")
            .lines()
            .map(TABLE_ROW::matcher)
            .filter(Matcher::find)
            .map(row -> row.group(1))
            .collect(Collectors.toSet());

    assertThat(documented).allMatch(MetersPageTest::scraped);
    assertThat(scrapedNames())
        .hasSizeGreaterThan(25)
        .allMatch(name -> documented.contains(name.replaceAll("_(count|sum|max|bucket)$", "")));
  }

  @Test
  void theAlertsUseOnlyMetersThatExist() {
    var used = METRIC.matcher(Pages.read("prometheus-alerts.yml")).results().map(m -> m.group());

    assertThat(used).isNotEmpty().isSubsetOf(scrapedNames());
  }

  @Test
  void theDashboardUsesOnlyMetersThatExist() {
    var dashboard = new JsonMapper().readTree(Pages.read("grafana-dashboard.json"));
    List<String> expressions = dashboard.findValuesAsString("expr");

    var used =
        expressions.stream()
            .flatMap(expression -> METRIC.matcher(expression).results())
            .map(result -> result.group())
            .collect(Collectors.toCollection(TreeSet::new));
    assertThat(expressions).hasSizeGreaterThan(10);
    assertThat(scrapedNames()).containsAll(used);
  }
}
