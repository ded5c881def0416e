package io.memberlist.sample.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Memberlist;
import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.cluster.ReceivedClusterEvent;
import io.memberlist.spring.cluster.RunOnCoordinator;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.info.BuildProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** Jobs and listeners that really fail or hang, where {@link ProblemsTest} plants the reports. */
@ExtendWith(SharedBrowser.class)
class RealTroubleTest {

  @RegisterExtension final Applications applications = new Applications();

  private final List<Work> started = new ArrayList<>();

  @ClusterEvent("order")
  public record Order(int number) {}

  @EnableAutoConfiguration
  @EnableScheduling
  static class Shop {

    @Bean
    Work work() {
      return new Work();
    }

    @Bean
    BuildProperties buildProperties(Environment environment) {
      var build = new Properties();
      build.put("version", environment.getRequiredProperty("shop.version"));
      return new BuildProperties(build);
    }
  }

  /** Its job fails until it is told to hang, and its listener always hangs. */
  static class Work {

    private final CountDownLatch end = new CountDownLatch(1);
    private volatile boolean hangs;
    private volatile boolean hanging;

    @Scheduled(cron = "* * * * * *")
    @RunOnCoordinator
    void bill() throws InterruptedException {
      if (!hangs) {
        throw new IllegalStateException("The ledger is closed");
      }
      hanging = true;
      end.await();
    }

    @EventListener
    void ship(ReceivedClusterEvent<Order> order) throws InterruptedException {
      end.await();
    }

    boolean isHanging() {
      return hanging;
    }

    void hang() {
      hangs = true;
    }

    void release() {
      end.countDown();
    }
  }

  private ConfigurableApplicationContext shop(String name, String version, String seed) {
    var context =
        applications.run(
            Shop.class,
            "--memberlist.name=" + name,
            "--shop.version=" + version,
            "--memberlist.join.seeds=" + seed,
            "--spring.application.name=shop",
            "--server.address=127.0.0.1",
            "--sample.demo-nodes=0",
            "--memberlist.websocket.enabled=false",
            "--memberlist.coordinator.settle-time=200ms",
            "--memberlist.coordinator.min-members=2",
            "--memberlist.cluster-events.publish-locally=false",
            "--logging.level.org.springframework.scheduling=off");
    started.add(context.getBean(Work.class));
    return context;
  }

  @AfterEach
  void release() {
    started.forEach(Work::release);
  }

  @Test
  void thePageShowsVersionsAFailedJobABacklogAndALostRun(Browser browser) {
    var first = shop("shop-1", "1.4.0", "none");
    var second = shop("shop-2", "1.3.2", Applications.seed(first));
    browser.screen(1280, 800, Browser.STILL);
    browser.go(Applications.url(first));

    browser.awaitVerdict("1 job failed");
    browser.await(() -> browser.text("#verdict").contains("Versions differ."));
    assertThat(browser.text("#members")).contains("1.4.0 on shop-1; 1.3.2 on shop-2");
    assertThat(browser.text("#jobs"))
        .contains("Failed", "IllegalStateException")
        .doesNotContain("ledger");

    for (int number = 0; number < 30; number++) {
      first.getBean(ClusterEventPublisher.class).publish(new Order(number));
    }
    browser.awaitVerdict("1 instance behind");
    assertThat(browser.row("shop-2")).contains("Behind", "events behind");
    browser.save("backlog");
    browser.screen(375, 1400, Browser.STILL);
    browser.await(() -> !browser.all("#picture-head.hidden").isEmpty());
    browser.save("backlog");
    browser.assertFits();
    browser.screen(1280, 800, Browser.STILL);

    started.forEach(Work::hang);
    browser.await(() -> started.stream().anyMatch(Work::isHanging));
    boolean firstRuns = first.getBean(Work.class).isHanging();
    browser.go(Applications.url(firstRuns ? second : first));
    browser.await(() -> browser.text("#jobs").contains("running since"));
    (firstRuns ? first : second).getBean(Memberlist.class).shutdown();

    browser.await(() -> browser.text("#verdict").contains("1 run lost"));
    assertThat(browser.text("#jobs")).contains("Lost", "lost in a crash");
    browser.save("lost");
  }
}
