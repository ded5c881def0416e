package io.memberlist.sample.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.cluster.Ownership;
import io.memberlist.sample.Sample;
import io.memberlist.spring.internal.status.CacheStatus;
import io.memberlist.spring.internal.status.EventBacklog;
import io.memberlist.spring.internal.status.FeatureStatus;
import io.memberlist.spring.internal.status.JobStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.Keys;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.info.BuildProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** The six questions of an operator, and the sample's job and price. */
@ExtendWith(SharedBrowser.class)
class OperatorTest {

  private static final String MARKUP = "<img src=x onerror=alert(1)>";

  @RegisterExtension final Applications applications = new Applications();

  /** An application whose features report what a test plants. */
  @EnableAutoConfiguration
  @EnableScheduling
  static class Shop {

    @Bean
    Planted planted() {
      return new Planted();
    }

    @Bean
    BuildProperties buildProperties(Environment environment) {
      var build = new Properties();
      build.put("version", environment.getProperty("shop.version", "1.4.0"));
      return new BuildProperties(build);
    }

    @Scheduled(cron = "0 0 2 29 2 *")
    void purge() {}
  }

  static class Planted implements FeatureStatus {
    volatile List<JobStatus> jobs = List.of();
    volatile List<CacheStatus> caches = List.of(new CacheStatus("users", List.of()));
    volatile Optional<EventBacklog> backlog = Optional.empty();

    @Override
    public List<JobStatus> jobs() {
      return jobs;
    }

    @Override
    public List<CacheStatus> sharedCaches() {
      return caches;
    }

    @Override
    public Optional<EventBacklog> eventBacklog() {
      return backlog;
    }
  }

  private ConfigurableApplicationContext shop(String name, String... further) {
    var arguments = new ArrayList<>(List.of(further));
    arguments.addAll(
        List.of(
            "--memberlist.name=" + name,
            "--spring.application.name=shop",
            "--server.address=127.0.0.1",
            "--sample.demo-nodes=0",
            "--memberlist.cluster-events.enabled=false",
            "--memberlist.trusted-network=true"));
    var context = applications.run(Shop.class, arguments.toArray(String[]::new));
    context.getBean(Ownership.class).shards("mail", 6);
    return context;
  }

  @Test
  void thePageAnswersAllSix(Browser browser) throws IOException {
    var first = shop("shop-1");
    var second =
        shop(
            "shop-2",
            "--memberlist.join.seeds=" + Applications.seed(first),
            "--spring.main.web-application-type=none",
            "--shop.version=1.3.2",
            "--memberlist.coordinator.min-members=2");
    browser.go(Applications.url(first));
    browser.awaitVerdict("2 members, all healthy");
    browser.await(() -> browser.text("#verdict").contains("Versions differ. 1 setting differs."));
    assertThat(browser.all("#verdict.tone-alive")).hasSize(1);

    var night = Instant.now().minus(Duration.ofHours(7));
    var failed =
        new JobStatus.Run("shop-2", night, Duration.ofMillis(4200), "java.sql.SQLException");
    var fine = new JobStatus.Run("shop-1", Instant.now(), Duration.ofMillis(80), null);
    var planted = second.getBean(Planted.class);
    planted.caches =
        List.of(
            new CacheStatus(
                "prices",
                List.of(
                    new CacheStatus.Clear(night, "sender_failed", "shop-3 has failed"),
                    new CacheStatus.Clear(night.minusSeconds(900), "dropped", MARKUP))));
    planted.jobs =
        List.of(
            new JobStatus("com.acme.shop.Billing.invoices", "cron 0 0 2 * * *", "shop-1", failed),
            new JobStatus("com.acme.shop.Mail.digest", "fixed delay 5m", "shop-1", fine));
    planted.backlog = Optional.of(new EventBacklog(2750, Duration.ofSeconds(48)));

    browser.awaitVerdict("2 problems: 1 job failed, 1 instance behind");
    assertThat(browser.all("#verdict.tone-alive")).isEmpty();
    assertThat(browser.text("#jobs"))
        .contains("cron 0 0 2 * * *", "(7 h ago)", "on shop-2", "4.2 s", "java.sql.SQLException");
    assertThat(browser.text("#members"))
        .contains("Behind", "2,750", "48 s", "1.4.0 on shop-1; 1.3.2 on shop-2");
    assertThat(browser.text("#caches")).contains("shop-3 has failed (sender_failed)", MARKUP);
    assertThat(browser.all("#application img")).isEmpty();
    assertThat(browser.text("#settings")).contains("coordinator.min-members", "2 on shop-2");
    assertThat(browser.text("#advice")).contains("Shop.purge", "@RunOnCoordinator");

    var ownership = first.getBean(Ownership.class);
    browser.await(() -> ownership.instances().size() == 2);
    browser.all("#owner-key").get(0).sendKeys("tenant/17 & co" + Keys.ENTER);
    var owner = ownership.ownerOf("tenant/17 & co").orElseThrow().name();
    browser.await(
        () -> browser.text("#owner").contains("any, “tenant/17 & co” belongs to " + owner));
    assertThat(browser.text("#owner"))
        .contains("For mail,", "in shard " + ownership.shards("mail", 6).shardOf("tenant/17 & co"));
    checkLayouts(browser, "operator");

    planted.jobs = List.of();
    planted.backlog = Optional.empty();
    browser.awaitVerdict("2 members, all healthy");
    browser.assertQuiet();
  }

  @Test
  void aCauseIsListedOnceWithAllItsCaches(Browser browser) throws IOException {
    var shop = shop("shop-1");
    var kill = new CacheStatus.Clear(Instant.now(), "sender_failed", "shop-3 has failed");
    var pause = new CacheStatus.Clear(kill.time().minusSeconds(900), "dropped", "it was paused");
    var caches = new ArrayList<>(List.of(new CacheStatus("users", List.of())));
    for (int i = 10; i < 32; i++) {
      caches.add(new CacheStatus("c" + i, i == 10 ? List.of(kill, pause) : List.of(kill)));
    }
    shop.getBean(Planted.class).caches = caches;

    browser.go(Applications.url(shop));
    browser.await(() -> browser.text("#caches").contains("shop-3 has failed"));

    assertThat(browser.all("#caches tbody tr")).hasSize(3);
    assertThat(browser.text("#caches"))
        .containsOnlyOnce("shop-3 has failed")
        .containsSubsequence("22 caches", "(sender_failed)", "on shop-1", "c10", "(dropped)")
        .containsSubsequence("(dropped)", "users", "none");
    browser.all("#caches summary").get(0).click();
    assertThat(browser.text("#caches details")).contains("c10, c11", "c31").doesNotContain("users");
    browser.assertAccessible();
    browser.assertQuiet();
  }

  @Test
  void theSamplesJobMovesAndItsPriceIsFreshEverywhere(Browser browser) throws IOException {
    try (var sample = Sample.start("sample-1", "--sample.demo-nodes=3")) {
      browser.go(sample.url());
      browser.await(() -> browser.text("#demo-job tbody").contains("demo-"));
      var holder = browser.text("#demo-job tbody td:last-child");

      browser.command("price", "demo-3");
      awaitPrices(browser, "€4.30", 4);
      browser.await(() -> browser.content("#story").contains("You raised the price on demo-3"));
      browser.command("price");
      awaitPrices(browser, "€4.40", 4);

      browser.command("kill", holder);
      browser.await(() -> browser.content("#story").contains("runs the job now, after " + holder));
      browser.await(() ->
          browser
              .content("#story")
              .matches("(?s).*orders: shards? [\\d, ]+ moved from " + holder + " to .*"));
      assertThat(browser.text("#demo-job b")).startsWith("demo-").isNotEqualTo(holder);
      browser.screen(1280, 800, Browser.STILL);
      assertThat(browser.all("#story .feed").get(0).getRect().height)
          .as("timeline")
          .isGreaterThan(150);
      assertThat(
              browser.script(
                  "const e = document.querySelector('#members .scroll'); return e.scrollWidth - e.clientWidth"))
          .as("width of the table that is cut off")
          .isEqualTo(0L);
      checkLayouts(browser, "sample");
      browser.assertQuiet();
    }
  }

  private static void awaitPrices(Browser browser, String price, int nodes) {
    browser.await(() ->
        browser.all(".price").stream().filter(td -> td.getText().equals(price)).count() == nodes);
  }

  /** The page fits and is accessible: light and dark, wide and narrow. */
  static void checkLayouts(Browser browser, String scene) throws IOException {
    show(browser, "light", 1440, 1900);
    browser.assertAccessible();
    show(browser, "dark", 390, 3000);
    browser.assertAccessible();
    saveLayouts(browser, scene);
  }

  /** With {@code -Dscreenshots=true}, the page is saved in {@code target}. */
  static void saveLayouts(Browser browser, String scene) throws IOException {
    if (!Boolean.getBoolean("screenshots")) {
      return;
    }
    for (var scheme : List.of("light", "dark")) {
      for (var size : List.of(List.of(1440, 900), List.of(1024, 1900), List.of(390, 3000))) {
        show(browser, scheme, size.get(0), size.get(1));
        browser.script("scrollTo(0, 0)");
        var name = "%s-%s-%d.png".formatted(scene, scheme, size.get(0));
        Files.write(Path.of("target", name), browser.screenshot());
      }
    }
  }

  private static void show(Browser browser, String scheme, int width, int height) {
    var media = Map.of("prefers-color-scheme", scheme, "prefers-reduced-motion", "reduce");
    browser.screen(width, height, media);
    browser.await(() -> browser.all("#picture-head.hidden").isEmpty() == (width > 1000));
    browser.await(() ->
        Boolean.TRUE.equals(
            browser.script("return document.documentElement.scrollWidth <= innerWidth")));
  }
}
