package io.memberlist.spring.internal.overview;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.channel.Channel;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.channel.Refusal;
import io.memberlist.cluster.internal.request.RequestChannel;
import io.memberlist.cluster.request.Codec;
import io.memberlist.cluster.request.RequestLimits;
import io.memberlist.cluster.request.RequestType;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Asks other instances to forget a departed member, and does so when they ask. An instance that
 * does not answer, or that still sees the member, keeps it.
 *
 * <p>Every instance must listen, but few ever see a dismissal. So the channel is open from the
 * start, and what serves requests on it is created for the first one.
 */
final class Dismissals implements ChannelHandler {

  private final Memberlist node;
  private final Channel channel;
  private @Nullable RequestChannel requests;

  private Dismissals(Memberlist node, Channel channel) {
    this.node = node;
    this.channel = channel;
  }

  static Dismissals open(Memberlist node) {
    return Channel.open(node, "memberlist.dismissals", channel -> new Dismissals(node, channel));
  }

  private static RequestType<String, Boolean> dismiss() {
    return new RequestType<>(
        "dismiss",
        Codec.TEXT,
        new Codec<>(known -> new byte[] {(byte) (known ? 1 : 0)}, bytes -> bytes[0] == 1));
  }

  private synchronized RequestChannel requests() {
    if (requests == null) {
      var limits =
          new RequestLimits(ReportChannel.TIMEOUT, 64, RequestLimits.DEFAULT.maxBytes(), 1);
      requests = RequestChannel.on(node, channel, limits);
      requests.handle(dismiss(), (asker, member) -> completedFuture(forget(member)));
    }
    return requests;
  }

  @Override
  public void received(String sender, byte[] message) {
    requests().received(sender, message);
  }

  @Override
  public void refused(Node member, Refusal reason, Iterable<byte[]> messages) {
    requests().refused(member, reason, messages);
  }

  /** Returns false, because nobody awaits the answer to a request of a member that has failed. */
  @Override
  public boolean maySend(Node member) {
    return false;
  }

  private boolean forget(String member) {
    try {
      return node.forget(member);
    } catch (IllegalStateException _) {
      return false;
    }
  }

  /** Completes with whether any of the instances has forgotten the member. */
  CompletableFuture<Boolean> ask(List<String> instances, String member) {
    return instances.isEmpty() || node.status() != Memberlist.Status.RUNNING
        ? completedFuture(false)
        : requests()
            .ask(instances, dismiss(), member, ReportChannel.TIMEOUT)
            .thenApply(answers -> answers.values().containsValue(true));
  }

  void close() {
    channel.close();
    RequestChannel used;
    synchronized (this) {
      used = requests;
    }
    if (used != null) {
      used.close();
    }
  }
}
