package io.memberlist.internal.channel;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Divides the time of a stopping node between its members and its handlers. */
record Drain(ChannelSession session) {

  /** How long a shutdown waits for members, unless a leave has left more of its time. */
  private static final long MIN_DRAIN_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** How long a shutdown waits for members to confirm the end of their links. */
  private static final long CLOSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  /** How long a shutdown waits for handlers, like for the node's other delegates. */
  private static final long HANDLER_NANOS = TimeUnit.SECONDS.toNanos(3);

  /** Waits for what has been sent, and returns the time that remains. */
  long forLeave(long timeoutNanos) {
    long start = session.host.uptime();
    var sender = session.senderIfUsed();
    if (sender != null && timeoutNanos > 0) {
      session.await(sender.whenConfirmed(null), timeoutNanos);
    }
    return timeoutNanos - (session.host.uptime() - start);
  }

  /** Handlers get time before and after the members, because they may still send and receive. */
  void forShutdown(Collection<OpenChannel> channels, long leftOfLeaveNanos) {
    long nanos = Math.max(MIN_DRAIN_NANOS, leftOfLeaveNanos);
    long start = session.host.uptime();
    channels.forEach(OpenChannel::stopping);
    awaitHandlerQueues(channels, Math.min(nanos / 2, HANDLER_NANOS));
    session.memberPolling.pollBeforeShutdown((nanos - (session.host.uptime() - start)) / 2);
    var sender = session.senderIfUsed();
    if (sender != null) {
      session.await(sender.whenConfirmed(null), nanos - (session.host.uptime() - start));
    }
    awaitHandlerQueues(channels, HANDLER_NANOS);
    sender = session.senderIfUsed();
    if (sender != null) {
      session.await(sender.closeLinks(), CLOSE_NANOS);
    }
  }

  /**
   * Waits until no handler has anything to do, and returns the time that remains. One round is not
   * enough, because a call may queue further ones, such as the next batch of a backlog.
   */
  long untilHandlersAreIdle(long timeoutNanos) {
    long end = session.host.uptime() + timeoutNanos;
    boolean progress = true;
    for (var busy = busyHandlers(); progress && !busy.isEmpty(); busy = busyHandlers()) {
      long left = end - session.host.uptime();
      progress = left > 0 && session.await(busy.get(0).whenDrained(), left);
    }
    return Math.max(0, end - session.host.uptime());
  }

  /** Spares the shutdown a wait for the handlers that are busy now, and returns their channels. */
  List<String> giveUpOnBusyHandlers() {
    var busy = busyHandlers();
    busy.forEach(HandlerQueue::markOverdue);
    return busy.stream().map(queue -> queue.name).toList();
  }

  private List<HandlerQueue> busyHandlers() {
    return session.openHandlerQueues().stream().filter(HandlerQueue::needsWaitingFor).toList();
  }

  private void awaitHandlerQueues(Collection<OpenChannel> channels, long timeoutNanos) {
    var drained = channels.stream().map(OpenChannel::whenDrained);
    session.await(
        CompletableFuture.allOf(drained.toArray(CompletableFuture<?>[]::new)), timeoutNanos);
  }
}
