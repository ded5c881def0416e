package io.memberlist.channel;

import io.memberlist.Node;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Stands in for a handler that is created after its channel, and keeps its early calls. */
final class PendingHandler implements ChannelHandler {

  private record Target(ChannelHandler handler, Channel channel) {}

  private final CompletableFuture<Target> target = new CompletableFuture<>();

  /** Used only in turn with the channel. */
  private final Queue<Consumer<ChannelHandler>> early = new ArrayDeque<>();

  private volatile boolean direct;

  void complete(ChannelHandler handler, Channel channel) {
    // A node that starts later tells the watcher first in any case.
    direct = !channel.isRunning();
    target.complete(new Target(handler, channel));
    channel.execute(this::passEarlyCalls);
  }

  private void pass(Consumer<ChannelHandler> call) {
    var known = target.join();
    if (direct) {
      call.accept(known.handler);
    } else {
      // The task comes after the watcher's start, which the handler's creation has queued.
      early.add(call);
      known.channel.execute(this::passEarlyCalls);
    }
  }

  /** If a call throws, the tasks of the remaining ones go on. */
  private void passEarlyCalls() {
    while (!early.isEmpty()) {
      early.remove().accept(target.join().handler);
    }
    direct = true;
  }

  @Override
  public void received(String sender, byte[] message) {
    pass(handler -> handler.received(sender, message));
  }

  @Override
  public void missed(Gap gap) {
    pass(handler -> handler.missed(gap));
  }

  @Override
  public void senderStopped(String sender) {
    pass(handler -> handler.senderStopped(sender));
  }

  @Override
  public void refused(Node member, Refusal reason, Iterable<byte[]> messages) {
    pass(handler -> handler.refused(member, reason, messages));
  }

  @Override
  public boolean maySend(Node member) {
    return target.join().handler.maySend(member);
  }
}
