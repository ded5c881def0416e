package io.memberlist.internal.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.internal.core.Protocol;
import io.memberlist.internal.node.ProtocolTask;
import io.memberlist.internal.node.TaskPriority;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("sockets")
class InboxTest {

  private static final long MANY_BYTES = 1 << 20;

  private final List<String> ran = new ArrayList<>();

  @Test
  void aCallerThatMustNotWaitGetsIntoAFullQueue() {
    var inbox = new Inbox(10, MANY_BYTES);
    for (int i = 0; i < 1024; i++) {
      inbox.submit(task("ping"), TaskPriority.BLOCKING, 0);
    }

    inbox.submit(task("wake"), TaskPriority.UNBOUNDED, 0);

    var drained = new ArrayList<ProtocolTask>();
    inbox.drainUrgent(drained, 2000);
    assertThat(drained).hasSize(1025);
  }

  @Test
  void bulkTakesTheHighLaneFirstAndEachInOrder() {
    var inbox = new Inbox(10, MANY_BYTES);
    inbox.submit(task("suspect 1"), TaskPriority.LOW, 1);
    inbox.submit(task("alive 1"), TaskPriority.HIGH, 1);
    inbox.submit(task("suspect 2"), TaskPriority.LOW, 1);
    inbox.submit(task("alive 2"), TaskPriority.HIGH, 1);

    run(inbox);
    run(inbox);

    assertThat(ran).containsExactly("alive 1", "alive 2", "suspect 1", "suspect 2");
  }

  @Test
  void aFloodOfSuspectsDoesNotDelayAnAlive() {
    var inbox = new Inbox(5000, MANY_BYTES);
    for (int i = 0; i < 5000; i++) {
      inbox.submit(task("suspect"), TaskPriority.LOW, 1);
    }
    inbox.submit(task("alive"), TaskPriority.HIGH, 1);

    run(inbox);

    assertThat(ran).first().isEqualTo("alive");
  }

  @Test
  void theHighLaneIsBoundInNumberAndInBytes() {
    var byNumber = new Inbox(2, MANY_BYTES);
    var byBytes = new Inbox(10, 100);

    assertThat(List.of(offer(byNumber, 1), offer(byNumber, 1), offer(byNumber, 1)))
        .containsExactly(true, true, false);
    assertThat(List.of(offer(byBytes, 60), offer(byBytes, 50), offer(byBytes, 40)))
        .containsExactly(true, false, true);
  }

  @Test
  void roomIsGivenBackWhenTasksAreTaken() {
    var inbox = new Inbox(1, 100);
    offer(inbox, 100);

    run(inbox);

    assertThat(offer(inbox, 100)).isTrue();
  }

  @Test
  void aCallerWaitsForRoomInAFullUrgentQueue() {
    var inbox = new Inbox(1, 1);
    for (int i = 0; i < 1024; i++) {
      inbox.submit(task("ping"), TaskPriority.BLOCKING, 0);
    }

    var waiting = Nodes.inBackground(() -> inbox.submit(task("ack"), TaskPriority.BLOCKING, 0));
    var batch = new ArrayList<ProtocolTask>();
    inbox.drainUrgent(batch, 1);

    await().until(waiting::isDone);
    inbox.drainUrgent(batch, 2000);
    assertThat(batch).hasSize(1025);
  }

  @Test
  void closingReleasesWhoWaitsAndDiscardsEverything() {
    var inbox = new Inbox(1, 1);
    var discarded = Collections.synchronizedList(new ArrayList<String>());
    for (int i = 0; i < 1024; i++) {
      inbox.submit(discardable("ping", discarded), TaskPriority.BLOCKING, 0);
    }
    var waiting =
        Nodes.inBackground(
            () -> inbox.submit(discardable("ack", discarded), TaskPriority.BLOCKING, 0));

    inbox.close();

    await().until(waiting::isDone);
    assertThat(discarded).hasSize(1025).contains("ack");
    assertThat(inbox.submit(task("alive"), TaskPriority.HIGH, 1)).as("swallowed").isTrue();
    run(inbox);
    assertThat(ran).isEmpty();
  }

  @Test
  void awaitReturnsAsSoonAsSomethingArrives() {
    var inbox = new Inbox(1, 1);
    var waiting = Nodes.inBackground(() -> inbox.await(Long.MAX_VALUE));

    inbox.submit(task("dead"), TaskPriority.LOW, 1);

    await().until(waiting::isDone);
  }

  @Test
  void awaitReturnsAtItsLimit() {
    new Inbox(1, 1).await(1);

    assertThat(ran).isEmpty();
  }

  private boolean offer(Inbox inbox, int bytes) {
    return inbox.submit(task("alive"), TaskPriority.HIGH, bytes);
  }

  private void run(Inbox inbox) {
    var batch = new ArrayList<ProtocolTask>();
    inbox.drainBulk(batch, 16);
    batch.forEach(InboxTest::run);
  }

  @SuppressWarnings("NullAway") // the tasks of this test do not look at the core
  private static void run(ProtocolTask task) {
    task.run(null, 0);
  }

  private ProtocolTask task(String name) {
    return (protocol, now) -> ran.add(name);
  }

  private static ProtocolTask discardable(String name, List<String> discarded) {
    return new ProtocolTask() {
      @Override
      public void run(Protocol protocol, long now) {
        throw new AssertionError("must not run");
      }

      @Override
      public void onDiscard() {
        discarded.add(name);
      }
    };
  }
}
