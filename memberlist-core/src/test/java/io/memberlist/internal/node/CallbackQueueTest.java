package io.memberlist.internal.node;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Config;
import io.memberlist.EventDelegate;
import io.memberlist.JoinResult;
import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.internal.core.MemberEvent;
import io.memberlist.internal.core.MemberEvent.Kind;
import io.memberlist.metrics.Metric;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CallbackQueueTest {

  private final List<String> told = Collections.synchronizedList(new ArrayList<>());
  private final Measurements measurements = new Measurements(null);
  private final CallbackQueue lane = lane(recorder(), measurements);

  static CallbackQueue lane(EventDelegate events, Measurements measurements) {
    var config = Config.lan().name("me").events(events).build();
    return new CallbackQueue(new TestRuntime(), config, measurements);
  }

  @AfterEach
  void close() {
    lane.close();
  }

  @Test
  void eventsAreToldInTheirOrder() throws Exception {
    change(Kind.JOIN, "a");
    change(Kind.SUSPECT, "a");
    change(Kind.LEAVE, "a");
    change(Kind.REAP, "a");

    deliver();

    assertThat(told).containsExactly("join a", "suspect a", "leave a", "reap a");
  }

  @Test
  void anExceptionDoesNotKeepTheNextEventFromBeingTold() throws Exception {
    change(Kind.JOIN, "fails");
    change(Kind.JOIN, "b");

    deliver();

    assertThat(told).containsExactly("join b");
  }

  @Test
  void aboveTheLimitTheEventsOfANodeAreMerged() throws Exception {
    fillRatio();
    change(Kind.JOIN, "a");
    change(Kind.UPDATE, "a");
    change(Kind.JOIN, "b");
    change(Kind.LEAVE, "b");
    change(Kind.LEAVE, "c");
    change(Kind.JOIN, "c");
    change(Kind.SUSPECT, "d");
    change(Kind.LEAVE, "d");
    change(Kind.REAP, "d");

    deliver();

    assertThat(told.subList(CallbackQueue.LIMIT, told.size()))
        .containsExactly("join a", "update c", "leave d", "reap d");
    assertThat(measurements.statistics().get(Metric.EVENTS_DROPPED)).isEqualTo(5);
  }

  @Test
  void theApplicationHearsOfTheEndOnlyOfThoseItHasHeardOfBefore() throws Exception {
    change(Kind.JOIN, "known");
    change(Kind.LEAVE, "known");
    fillRatio();
    change(Kind.JOIN, "unknown");
    change(Kind.LEAVE, "unknown"); // it never happened, as far as the application is concerned
    change(Kind.REAP, "unknown");
    change(Kind.JOIN, "known");
    change(Kind.LEAVE, "known");
    change(Kind.REAP, "known");

    deliver();
    change(Kind.REAP, "unknown");
    deliver();

    assertThat(told)
        .filteredOn(event -> event.endsWith("known"))
        .containsExactly("join known", "leave known", "reap known");
  }

  @Test
  void anInterruptThatACallbackLeavesBehindIsNotMeantForTheNextOne() throws Exception {
    change(Kind.JOIN, "interrupts");
    change(Kind.JOIN, "b");

    deliver();

    assertThat(told).containsExactly("join interrupts", "join b");
  }

  @Test
  void theLaneNeverHoldsMoreThanItsLimitAndOneEntryForEachNode() {
    fillRatio();
    for (int i = 0; i < 1000; i++) {
      change(Kind.UPDATE, "node-" + i % 10);
    }

    change(Kind.JOIN, "last");

    assertThat(measurements.statistics().get(Metric.EVENTS_DROPPED)).isEqualTo(990);
  }

  @Test
  void nothingOvertakesMergedEvents() {
    var full = new AtomicReference<CallbackQueue>();
    var order = new ArrayList<String>();
    var busy =
        lane(
            new EventDelegate() {
              @Override
              public void notifyUpdate(Node node) {
                full.get().addRejoin(new JoinResult(1, 1, List.of()));
              }

              @Override
              public void notifyJoin(Node node) {
                order.add("join " + node.name());
              }

              @Override
              public void notifyRejoin(JoinResult result) {
                order.add("rejoin");
              }
            },
            measurements);
    full.set(busy);
    for (int i = 0; i <= CallbackQueue.LIMIT; i++) {
      var kind = i == 0 ? Kind.UPDATE : Kind.JOIN;
      busy.add(new MemberEvent.Change(kind, node("n" + i), List.of()));
    }
    busy.close();

    busy.run();

    assertThat(order).hasSize(CallbackQueue.LIMIT).doesNotContain("rejoin");
    assertThat(measurements.statistics().get(Metric.EVENTS_DROPPED)).isEqualTo(1);
  }

  @Test
  void whatIsQueuedIsStillToldAfterClosing() throws Exception {
    change(Kind.JOIN, "a");
    lane.close();

    lane.run();

    assertThat(told).containsExactly("join a");
  }

  private void fillRatio() {
    for (int i = 0; i < CallbackQueue.LIMIT; i++) {
      change(Kind.UPDATE, "first");
    }
  }

  private void deliver() throws Exception {
    var thread = new Thread(lane);
    var delivered = lane.whenDelivered();
    thread.start();
    delivered.get(60, SECONDS);
    lane.close();
    thread.join(60_000);
    assertThat(thread.isAlive()).isFalse();
  }

  private void change(Kind kind, String name) {
    lane.add(new MemberEvent.Change(kind, node(name), List.of()));
  }

  static Node node(String name) {
    return new Node(
        name,
        new byte[] {127, 0, 0, 1},
        7946,
        new byte[0],
        NodeState.ALIVE,
        1,
        Instant.EPOCH,
        Node.Versions.NONE,
        null);
  }

  private EventDelegate recorder() {
    return new EventDelegate() {
      @Override
      public void notifyJoin(Node node) {
        if (node.name().equals("fails")) {
          throw new IllegalStateException("from the application");
        }
        told.add("join " + node.name() + (Thread.currentThread().isInterrupted() ? "!" : ""));
        if (node.name().equals("interrupts")) {
          Thread.currentThread().interrupt();
        }
      }

      @Override
      public void notifyLeave(Node node) {
        told.add("leave " + node.name());
      }

      @Override
      public void notifyUpdate(Node node) {
        told.add("update " + node.name());
      }

      @Override
      public void notifySuspect(Node node, List<String> accusers) {
        told.add("suspect " + node.name());
      }

      @Override
      public void notifyReap(Node node) {
        told.add("reap " + node.name());
      }
    };
  }
}
