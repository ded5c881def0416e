package io.memberlist.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.spring.test.TestApplication;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.event.EventListener;
import org.springframework.messaging.handler.annotation.MessageMapping;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** A guarded call that only one instance makes must not vanish without a word. */
@Tag("boot")
@ExtendWith(OutputCaptureExtension.class)
class SkippedCallsTest {

  private static final Duration LONG = Duration.ofSeconds(30);

  @ClusterEvent("skipped-calls-ordered")
  record Ordered(int id) {}

  record Local() {}

  /** Declared like the listener annotations of JMS, Kafka and RabbitMQ. */
  @MessageMapping
  @Repeatable(QueueListeners.class)
  @Retention(RetentionPolicy.RUNTIME)
  @interface QueueListener {
    String queue();
  }

  @Retention(RetentionPolicy.RUNTIME)
  @interface QueueListeners {
    QueueListener[] value();
  }

  @EnableScheduling
  @EnableAsync(proxyTargetClass = true)
  static class Work implements ApplicationRunner {
    @Override
    @RunOnCoordinator
    public void run(ApplicationArguments arguments) {}

    @Async
    @EventListener(ApplicationReadyEvent.class)
    @RunOnCoordinator
    public void ready() {}

    @Scheduled(initialDelay = 1)
    @RunOnCoordinator
    public void soon() {}

    @RunOnCoordinator
    public void warmUp() {}

    @Scheduled(cron = "0 0 2 1 1 *")
    @RunOnCoordinator(name = "billing")
    public void bill() {}

    @Scheduled(cron = "-")
    @RunOnCoordinator
    public void switchedOff() {}

    @Scheduled(cron = "${on-worker}")
    @RunOnCoordinator
    public void onWorker() {}

    @Scheduled(fixedDelay = 10)
    @RunOnCoordinator
    public void often() {}

    @RunOnCoordinator
    public void export() {}

    @Async
    @RunOnCoordinator
    public void exportLater() {}

    @RunOnCoordinator
    public void everywhere() {}

    @EventListener
    @RunOnCoordinator
    public void mail(Ordered order) {}

    @EventListener
    @RunOnCoordinator
    public void local(Local event) {}

    @QueueListener(queue = "invoices")
    @RunOnCoordinator
    public void book() {}

    @QueueListener(queue = "invoices")
    @QueueListener(queue = "refunds")
    @RunOnCoordinator
    public void bookBoth() {}

    @QueueListener(queue = "invoices")
    public void bookAnywhere() {}
  }

  @RestController
  static class Admin {
    private final Work work;

    Admin(Work work) {
      this.work = work;
    }

    @EventListener(ApplicationReadyEvent.class)
    void ready() {
      work.warmUp();
    }

    @PostMapping("/export")
    void export() {
      work.export();
      work.exportLater();
    }
  }

  private static List<String> warnings(CapturedOutput output, String method) {
    return output
        .toString()
        .lines()
        .filter(line -> line.contains(" WARN ") && line.contains("Work." + method + " "))
        .toList();
  }

  private static TestApplication start(String name, String seeds) {
    return TestApplication.startLean(
        List.of(Work.class, Admin.class),
        "memberlist.name=" + name,
        "on-worker=" + (seeds.isEmpty() ? "0 0 2 1 1 *" : "-"),
        "memberlist.join.seeds=" + seeds,
        "memberlist.join.fail-fast=true",
        "memberlist.trusted-network=true",
        // Without a wait, the second would take the role until it has heard of the first.
        "memberlist.coordinator.settle-time=" + (seeds.isEmpty() ? "0" : "5s"));
  }

  @Test
  void eachMethodIsWarnedOfOnceAndCallsThatAllInstancesMakeStayQuiet(CapturedOutput output) {
    try (var first = start("first", "")) {
      await()
          .atMost(LONG)
          .until(first.context().getBean(MemberlistCoordinator.class)::isCoordinator);
      first.postNothing("/export");
      first.context().getBean(Work.class).bill();
      first.context().getBean(Work.class).book();
      assertThat(output).doesNotContain("was skipped");
      assertThat(warnings(output, "mail"))
          .singleElement()
          .asString()
          .contains("ordinary Spring event");

      try (var second = start("second", first.seed())) {
        var work = second.context().getBean(Work.class);
        var coordinator = second.context().getBean(MemberlistCoordinator.class);
        await()
            .atMost(LONG)
            .until(
                () -> coordinator.jobs().stream().anyMatch(job -> job.name().endsWith("onWorker")));
        for (int i = 0; i < 2; i++) {
          work.onWorker();
          work.everywhere();
          second.context().publishEvent(new Local());
          work.bill();
          work.switchedOff();
          work.book();
          work.bookBoth();
          work.bookAnywhere();
          second.postNothing("/export");
        }

        await()
            .atMost(LONG)
            .untilAsserted(
                () -> {
                  for (var method : List.of("run", "ready", "soon", "warmUp")) {
                    assertThat(warnings(output, method))
                        .as(method)
                        .singleElement()
                        .asString()
                        .contains("work at the start");
                  }
                  for (var method : List.of("export", "exportLater")) {
                    assertThat(warnings(output, method))
                        .as(method)
                        .singleElement()
                        .asString()
                        .contains("web request");
                  }
                  for (var method : List.of("book", "bookBoth")) {
                    assertThat(warnings(output, method))
                        .as(method)
                        .singleElement()
                        .asString()
                        .contains("only if every instance gets every message");
                  }
                  assertThat(warnings(output, "bill"))
                      .singleElement()
                      .asString()
                      .contains("runNow(\"billing\")");
                  assertThat(warnings(output, "onWorker"))
                      .singleElement()
                      .asString()
                      .contains("runNow")
                      .doesNotContain("never matches");
                  assertThat(warnings(output, "switchedOff"))
                      .singleElement()
                      .asString()
                      .contains("switched off", "never matches");
                });
        for (var method : List.of("often", "everywhere", "local", "bookAnywhere")) {
          assertThat(warnings(output, method)).isEmpty();
        }
      }
    }
  }
}
