package io.memberlist.spring.mocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.Mockito.mock;

import io.memberlist.Memberlist;
import io.memberlist.spring.event.NodeUpdatedEvent;
import io.memberlist.spring.internal.node.NodeDecorator;
import io.memberlist.spring.internal.node.events.MemberlistEventPublisher;
import io.memberlist.spring.test.TestApplication;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.event.EventListener;

/**
 * Mockito keeps a stubbing in progress in the mock, not in the thread. A call from another thread
 * takes it over, with {@code when} and {@code doReturn} alike. So a test can only stub a spied node
 * reliably if the starter leaves that bean alone.
 */
@Tag("sockets")
class BackgroundCallsTest {

  static class Spy implements NodeDecorator {
    final Thread test = Thread.currentThread();
    final List<String> backgroundCalls = new CopyOnWriteArrayList<>();
    volatile boolean ready;

    @Override
    public Memberlist apply(Memberlist node) {
      return mock(
          Memberlist.class,
          call -> {
            if (Thread.currentThread() != test) {
              backgroundCalls.add(
                  Thread.currentThread().getName() + ": " + call.getMethod().getName());
            }
            return delegatesTo(node).answer(call);
          });
    }

    /** Announcing readiness causes the last event of a start. */
    @EventListener(NodeUpdatedEvent.class)
    void onReady() {
      ready = true;
    }
  }

  @Test
  void featuresThatNobodyUsesDoNotCallTheNode() {
    var before = Thread.getAllStackTraces().keySet();
    try (var application =
        TestApplication.start(List.of(Spy.class), "memberlist.ui.enabled=true")) {
      var spy = application.context().getBean(Spy.class);
      var events = application.context().getBean(MemberlistEventPublisher.class);
      await().until(() -> spy.ready && events.awaitDelivered(Duration.ZERO));

      assertThat(spy.backgroundCalls).isEmpty();
      assertNoTimersSince(before);
    }
  }

  @Test
  void monitoringShowsTheCoordinatorWithoutStartingItsTimer() {
    var before = Thread.getAllStackTraces().keySet();
    try (var application =
        TestApplication.start("memberlist.name=a", "memberlist.coordinator.settle-time=0")) {
      assertThat(application.get("/actuator/memberlist").json().at("/coordinator").asString())
          .isEqualTo("a");
      assertThat(application.get("/actuator/prometheus").text())
          .contains("memberlist_coordinator{name=\"memberlist\"} 1.0");
      assertNoTimersSince(before);
    }
  }

  private static void assertNoTimersSince(Set<Thread> before) {
    assertThat(Thread.getAllStackTraces().keySet())
        .filteredOn(thread -> !before.contains(thread))
        .extracting(Thread::getName)
        .as("timers that would call it later")
        .noneMatch(name -> name.matches("memberlist.*-(heartbeat|coordinator|ui)\\b.*"));
  }
}
