package io.memberlist.internal.channel;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Does the time-limited waiting of a leave or shutdown: for members to confirm the outgoing
 * messages, and for local handlers to process the incoming ones.
 */
record Drain(ChannelSession session) {

  /**
   * How long a shutdown waits for members to confirm messages. If more than this remains of a
   * preceding leave's time-out, that remainder applies instead.
   */
  private static final long MIN_DRAIN_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** How long a shutdown waits for members to acknowledge that this node has stopped sending. */
  private static final long CLOSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  /**
   * The limit on each of a shutdown's two waits for channel handlers. It equals the shutdown's
   * time-out for the application's other callbacks.
   */
  private static final long HANDLER_NANOS = TimeUnit.SECONDS.toNanos(3);

  /** Waits for members to confirm the messages sent so far, and returns the time that remains. */
  long forLeave(long timeoutNanos) {
    long start = session.host.uptime();
    var sender = session.senderIfUsed();
    if (sender != null && timeoutNanos > 0) {
      session.await(sender.whenConfirmed(null), timeoutNanos);
    }
    return timeoutNanos - (session.host.uptime() - start);
  }

  /**
   * Waits for the local channel handlers to finish, for members to acknowledge this node's
   * messages, and for the handlers again; then tells the members that nothing more will be sent.
   * Handlers come first because they may still send, and last because more messages may arrive
   * meanwhile.
   */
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
   * Waits until all handlers are idle, and returns the time that remains. One pass over them is not
   * enough, because a handler's call may queue further calls.
   */
  long untilHandlersAreIdle(long timeoutNanos) {
    long end = session.host.uptime() + timeoutNanos;
    boolean progress = true;
    for (var busy = busyHandlers(); progress && !busy.isEmpty(); busy = busyHandlers()) {
      long left = end - session.host.uptime();
      progress = left > 0 && session.await(busy.getFirst().whenDrained(), left);
    }
    return Math.max(0, end - session.host.uptime());
  }

  /**
   * Excludes the handlers that are busy now from the shutdown's waits, and returns the names of
   * their channels.
   */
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
