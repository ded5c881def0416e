package io.memberlist.spring.internal.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.memberlist.spring.cluster.RunOnCoordinator;
import io.memberlist.spring.test.TestApplication;
import jakarta.annotation.PreDestroy;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringBootVersion;
import org.springframework.cloud.context.scope.refresh.RefreshScope;
import org.springframework.context.annotation.Scope;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** A refresh destroys a bean with a guarded job in the same steps as without the starter. */
@Tag("boot")
@Tag("sockets")
class RefreshedJobsTest {

  @EnableScheduling
  static class Table {
    final Queue<String> rows = new ConcurrentLinkedQueue<>();
  }

  @Scope("refresh")
  static class Writer {
    private final Queue<String> buffer = new ConcurrentLinkedQueue<>();
    @Autowired private Table table;

    @Scheduled(fixedDelay = 10)
    public void flush() {
      for (var row : buffer) {
        table.rows.add(row);
        buffer.remove(row);
      }
    }

    @Scheduled(cron = "0 0 2 1 1 *")
    @RunOnCoordinator
    public void cleanUp() {}

    @PreDestroy
    public void awaitLastFlush() {
      buffer.add("last");
      await().until(buffer::isEmpty);
    }
  }

  @ParameterizedTest(name = "with the starter: {0}")
  @ValueSource(booleans = {false, true})
  void itsTasksRunUntilPreDestroyHasReturned(boolean starter) {
    assumeFalse(SpringBootVersion.getVersion().startsWith("3."), "a limit on Spring Boot 3.5");
    try (var application =
        TestApplication.start(
            List.of(Table.class, Writer.class),
            "spring.main.web-application-type=none",
            "memberlist.enabled=" + starter)) {
      var context = application.context();

      context.getBean(RefreshScope.class).refreshAll();

      assertThat(context.getBean(Table.class).rows).containsExactly("last");
    }
  }

  static class Seconds {
    final AtomicInteger passed = new AtomicInteger();

    @Scheduled(cron = "* * * * * *")
    void count() {
      passed.incrementAndGet();
    }
  }

  @Scope("refresh")
  static class Export {
    @Autowired private Table table;
    @Autowired private Seconds seconds;
    private volatile boolean slowToClose;
    private volatile String state = "open";

    @Scheduled(cron = "* * * * * *")
    @RunOnCoordinator
    public void run() {
      table.rows.add(state);
    }

    public void closeSlowly() {
      slowToClose = true;
    }

    /** The scheduler has one thread, so the job has fallen due between any two counts. */
    @PreDestroy
    public void close() {
      int before = seconds.passed.get();
      await().until(() -> !slowToClose || seconds.passed.get() >= before + 2);
      state = "destroyed";
    }
  }

  @Test
  void aJobThatFallsDueMeanwhileDoesNotRunOnTheDestroyedBean() {
    try (var application =
        TestApplication.start(
            List.of(Table.class, Seconds.class, Export.class),
            "spring.main.web-application-type=none",
            "memberlist.coordinator.settle-time=0")) {
      var context = application.context();
      var rows = context.getBean(Table.class).rows;
      await().until(() -> !rows.isEmpty());
      context.getBean(Export.class).closeSlowly();

      context.getBean(RefreshScope.class).refreshAll();
      rows.clear();
      // Spring does not wait for a call that has begun, so let the scheduler's thread finish it.
      var passed = context.getBean(Seconds.class).passed;
      int before = passed.get();
      await().until(() -> passed.get() > before);
      assertThat(rows).hasSizeLessThanOrEqualTo(1);
      rows.clear();
      context.getBean(Export.class); // creates the new bean

      await().until(() -> rows.size() >= 3);
      assertThat(rows).containsOnly("open");
    }
  }
}
