package io.memberlist.spring.internal.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.cluster.MemberlistCoordinator;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;

/** An instance that will call {@code runOnce} learns of earlier runs before its first call. */
@Tag("sockets")
class InjectionsTest {

  private static final Duration LONG = Duration.ofSeconds(30);

  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  MemberlistAutoConfiguration.class, MemberlistCoordinatorAutoConfiguration.class))
          .withPropertyValues(
              "memberlist.bind-addr=127.0.0.1",
              "memberlist.bind-port=0",
              "memberlist.leave.propagation-delay=0",
              "memberlist.coordinator.settle-time=0");

  record Eager(MemberlistCoordinator coordinator) {}

  @Lazy
  record Later(MemberlistCoordinator coordinator) {}

  @Scope("prototype")
  record Prototype(MemberlistCoordinator coordinator) {}

  static class LazyMethod {
    @Bean
    @Lazy
    BooleanSupplier inCharge(MemberlistCoordinator coordinator) {
      return coordinator::isCoordinator;
    }
  }

  @Lazy
  record Unrelated(Memberlist node) {}

  @ParameterizedTest
  @ValueSource(classes = {Eager.class, Later.class, Prototype.class, LazyMethod.class})
  void aRunIsNotRepeatedByTheSuccessorInARollout(Class<?> bean) {
    var due = Instant.now();
    var ran = new CopyOnWriteArrayList<String>();
    runner.run(old -> {
      var first = old.getBean(MemberlistCoordinator.class);
      await().atMost(LONG).until(first::isCoordinator);
      first.runOnce("report", due, () -> ran.add("old"));
      await().atMost(LONG).until(() -> !ran.isEmpty());
      var seed = old.getBean(Memberlist.class).localNode().addressText();
      runner
          .withUserConfiguration(bean)
          .withPropertyValues("memberlist.join.seeds=" + seed)
          .run(successor -> {
            var next = successor.getBean(NodeCoordinator.class);
            assertThat(next.isRunning()).as("in the election from the start").isTrue();
            await().atMost(LONG).until(() -> !next.jobs().isEmpty());
            old.close();
            await().atMost(LONG).until(next::isCoordinator);

            next.runOnce("report", due, () -> ran.add("again"));
            next.runOnce("report", due.plusMillis(1), () -> ran.add("next"));

            await().atMost(LONG).until(() -> ran.contains("next"));
          });
    });

    assertThat(ran).isEqualTo(List.of("old", "next"));
  }

  @Test
  void anApplicationThatNeverInjectsItStaysOutOfTheElection() {
    runner
        .withUserConfiguration(Unrelated.class)
        .run(context -> assertThat(context.getBean(NodeCoordinator.class).isRunning()).isFalse());
  }
}
