package io.memberlist.spring.internal.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.cluster.ClusterEventsMissedEvent;
import io.memberlist.spring.cluster.ReceivedClusterEvent;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.event.EventListener;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.event.TransactionalEventListenerFactory;

/** Spring skips a transactional listener outside a transaction, where cluster events arrive. */
@ExtendWith(OutputCaptureExtension.class)
class TransactionalListenersTest {

  private static final String WARNING = "will not run for cluster events";

  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  MemberlistAutoConfiguration.class,
                  MemberlistClusterEventsAutoConfiguration.class))
          .withPropertyValues("memberlist.standalone=true")
          .withBean(TransactionalEventListenerFactory.class);

  interface Change {}

  interface LocalChange {}

  @ClusterEvent("restocked")
  record Restocked(String sku) implements Change {}

  /** As Spring Modulith's annotation is made. */
  @Retention(RetentionPolicy.RUNTIME)
  @TransactionalEventListener
  @interface ModuleListener {}

  static class Exact {
    @TransactionalEventListener
    void plain(Restocked event) {}

    @ModuleListener
    void composed(Restocked event) {}

    @TransactionalEventListener(classes = Restocked.class, phase = TransactionPhase.BEFORE_COMMIT)
    void named() {}
  }

  static class Outbox {
    @TransactionalEventListener
    void parent(Change event) {}
  }

  static class NeverRun {
    @TransactionalEventListener
    void received(ReceivedClusterEvent<Restocked> event) {}

    @TransactionalEventListener
    void missed(ClusterEventsMissedEvent event) {}
  }

  static class InOrder {
    final List<String> heard = new CopyOnWriteArrayList<>();

    @TransactionalEventListener(fallbackExecution = true)
    void fallback(Restocked event) {
      heard.add("fallback");
    }

    @EventListener
    void plain(Restocked event) {
      heard.add("plain");
    }

    @TransactionalEventListener
    void local(LocalChange event) {}

    @TransactionalEventListener
    void any(Object event) {}
  }

  @Test
  void aListenerOfASupertypeStartsWithAWarning(CapturedOutput output) {
    runner
        .withBean(Outbox.class)
        .withBean(InOrder.class)
        .run(context -> assertThat(context).hasNotFailed());

    assertThat(output).containsOnlyOnce(WARNING).contains(": Outbox.parent. Use @EventListener");
  }

  @Test
  void aListenerOfTheEventsOwnTypeStopsTheStartup() {
    runner
        .withBean(Exact.class)
        .withBean(Outbox.class)
        .run(context ->
            assertThat(context)
                .getFailure()
                .hasMessageContaining(": Exact.composed, Exact.named, Exact.plain. Use @Event"));
  }

  @Test
  void oneThatCanNeverRunStopsTheStartup() {
    runner
        .withBean(NeverRun.class)
        .run(context ->
            assertThat(context)
                .getFailure()
                .hasMessageContaining(": NeverRun.missed, NeverRun.received. Use @Event"));
  }

  @Test
  void bothRemediesRunWithoutAWarning(CapturedOutput output) {
    runner
        .withBean(InOrder.class)
        .run(context -> {
          context.getBean(ClusterEventPublisher.class).publish(new Restocked("tea"));
          await().until(() -> context.getBean(InOrder.class).heard.size() == 2);
        });

    assertThat(output).doesNotContain(WARNING);
  }
}
