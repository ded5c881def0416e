package io.memberlist.spring.internal.node.lifecycle;

import static io.memberlist.spring.internal.events.EventMember.note;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.internal.events.EventMember.Note;
import io.memberlist.spring.internal.events.MemberlistClusterEventsAutoConfiguration;
import io.memberlist.spring.internal.node.access.Phases;
import io.memberlist.spring.internal.node.lifecycle.StartAndStopTest.Square;
import io.memberlist.spring.internal.request.MemberlistRequestsAutoConfiguration;
import io.memberlist.spring.request.ClusterRequestHandler;
import io.memberlist.spring.request.ClusterRequests;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.event.EventListener;

/** Calls that are queued when the web server stops are made before Spring stops anything else. */
@Tag("boot")
@ExtendWith(OutputCaptureExtension.class)
@Tag("sockets")
class QueuedAtStopTest {

  private static final String STILL_RUNNING = "still running";

  private final Thread closing = Thread.currentThread();
  private final CompletableFuture<Void> webServerStopped = new CompletableFuture<>();
  private final AtomicInteger calls = new AtomicInteger();
  private final AtomicInteger callsAtNextPhase = new AtomicInteger(-1);

  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  MemberlistAutoConfiguration.class,
                  MemberlistClusterEventsAutoConfiguration.class,
                  MemberlistRequestsAutoConfiguration.class))
          .withPropertyValues(
              "spring.application.name=shop",
              "memberlist.bind-addr=127.0.0.1",
              "memberlist.bind-port=0",
              "memberlist.trusted-network=true",
              "memberlist.requests.handlers=1",
              "memberlist.requests.timeout=1m",
              "memberlist.leave.propagation-delay=0")
          .withBean(Shop.class, Shop::new)
          .withBean(
              "next",
              Moment.Phase.class,
              () -> atStop(Phases.SHUTDOWN - 1, () -> callsAtNextPhase.set(calls.get())));

  private static Moment.Phase atStop(int phase, Runnable action) {
    return new Moment.Phase(phase, () -> {}, action);
  }

  private ApplicationContextRunner withWebServer() {
    return runner.withBean(
        "webServer",
        Moment.Phase.class,
        () -> atStop(Phases.SHUTDOWN + 1, () -> webServerStopped.complete(null)));
  }

  class Shop {
    @EventListener
    void on(Note note) {
      work();
    }

    @ClusterRequestHandler
    Integer square(Square square) {
      work();
      return 0;
    }

    /** Makes progress only while the stop waits, or after it has gone on without waiting. */
    private void work() {
      webServerStopped.join();
      if (calls.get() % 100 == 0) {
        await()
            .pollInterval(Duration.ofMillis(10))
            .until(() ->
                closing.getState() == Thread.State.TIMED_WAITING || callsAtNextPhase.get() >= 0);
      }
      calls.incrementAndGet();
    }
  }

  @Test
  void theInstancesOwnEventsReachItsListenersHoweverManyBatchesTheyMake(CapturedOutput output) {
    withWebServer()
        .run(context -> {
          var publisher = context.getBean(ClusterEventPublisher.class);
          IntStream.range(0, 1000).forEach(number -> publisher.publish(note(number)));
        });

    assertThat(callsAtNextPhase).hasValue(1000);
    assertThat(output).doesNotContain(STILL_RUNNING);
  }

  @Test
  void requestsThatWaitForAFreeHandlerAreAnswered() {
    withWebServer()
        .run(context -> {
          var requests = context.getBean(ClusterRequests.class);
          IntStream.range(0, 101).forEach(number -> requests.askAll(new Square(number)));
        });

    assertThat(callsAtNextPhase).hasValue(101);
  }

  @Test
  @Tag("long")
  void aStuckListenerIsReportedOnce(CapturedOutput output) {
    try {
      runner.run(context -> context.getBean(ClusterEventPublisher.class).publish(note(1)));
    } finally {
      webServerStopped.complete(null);
    }

    assertThat(output.getAll()).containsOnlyOnce(STILL_RUNNING);
  }
}
