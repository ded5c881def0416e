package io.memberlist.spring.internal.overview;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.memberlist.Memberlist;
import io.memberlist.cluster.internal.request.RequestChannel;
import io.memberlist.cluster.request.Codec;
import io.memberlist.cluster.request.RequestLimits;
import io.memberlist.cluster.request.RequestType;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Asks other instances to forget a departed member, and does so when they ask. An instance that
 * does not answer, or that still sees the member, keeps it.
 */
final class Dismissals {

  private static final RequestType<String, Boolean> DISMISS =
      new RequestType<>(
          "dismiss",
          Codec.TEXT,
          new Codec<>(known -> new byte[] {(byte) (known ? 1 : 0)}, bytes -> bytes[0] == 1));

  private static final RequestLimits LIMITS =
      new RequestLimits(ReportChannel.TIMEOUT, 64, RequestLimits.DEFAULT.maxBytes(), 1);

  private final Memberlist node;
  private final RequestChannel requests;

  Dismissals(Memberlist node) {
    this.node = node;
    requests = RequestChannel.open(node, "memberlist.dismissals", LIMITS);
    requests.handle(DISMISS, (asker, member) -> completedFuture(forget(member)));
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
        : requests
            .ask(instances, DISMISS, member, LIMITS.timeout())
            .thenApply(answers -> answers.values().containsValue(true));
  }

  void close() {
    requests.close();
  }
}
