package io.memberlist;

import io.memberlist.MembershipChange.Kind;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;

/**
 * Puts joins, leaves and updates into a queue, for applications that prefer to poll for events.
 * While the queue is full, this delegate blocks and holds up all later callbacks.
 */
public final class QueueEventDelegate implements EventDelegate {

  private final BlockingQueue<? super MembershipChange> queue;

  /** Creates a delegate that adds events to the given queue. */
  public QueueEventDelegate(BlockingQueue<? super MembershipChange> queue) {
    this.queue = Objects.requireNonNull(queue, "queue");
  }

  @Override
  public void notifyJoin(Node node) {
    put(Kind.JOIN, node);
  }

  @Override
  public void notifyLeave(Node node) {
    put(Kind.LEAVE, node);
  }

  @Override
  public void notifyUpdate(Node node) {
    put(Kind.UPDATE, node);
  }

  private void put(Kind kind, Node node) {
    try {
      queue.put(new MembershipChange(kind, node));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new OperationInterruptedException(
          "waiting for room in the queue of membership changes was interrupted");
    }
  }
}
