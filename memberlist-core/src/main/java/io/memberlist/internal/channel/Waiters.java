package io.memberlist.internal.channel;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the callers that wait for acknowledgements from other members, as in a flush or a
 * shutdown. The lock of {@link Sender} guards it.
 */
final class Waiters {

  /**
   * One waiting caller. {@code pending} tests whether a link (the message sequence to one receiver
   * on one channel) still lacks an acknowledgement that the caller needs. {@code done} completes
   * once no link does, not counting peers that are gone.
   */
  private record Waiter(Predicate<Link> pending, CompletableFuture<@Nullable Void> done) {}

  private final List<Waiter> waiters = new ArrayList<>();
  private volatile boolean any;

  /** Returns whether any caller was waiting after the send loop's latest pass. Needs no lock. */
  boolean any() {
    return any;
  }

  /**
   * Registers a future that completes when the receivers have acknowledged all chunks (groups of
   * messages) numbered up to {@code last}. If the sender has dropped a chunk, they must acknowledge
   * its loss instead. Receivers that have left or died do not count.
   *
   * @param channel the channel to wait for, or null for all channels
   */
  void forChunks(@Nullable String channel, long last, CompletableFuture<@Nullable Void> done) {
    Predicate<Link> pending =
        link -> (channel == null || channel.equals(link.channel)) && lacks(link, last);
    waiters.add(new Waiter(pending, done));
  }

  private static boolean lacks(Link link, long chunkNumber) {
    var oldest = link.oldest();
    return (oldest != null && oldest.number <= chunkNumber)
        || (link.unsettled && link.hasUnreportedGap());
  }

  /**
   * Registers a future that completes when the receivers have acknowledged all messages, and all
   * notices that messages were dropped or that a message sequence (link) is idle or closed.
   */
  void forAllLinks(CompletableFuture<@Nullable Void> done) {
    waiters.add(new Waiter(link -> link.unsettled, done));
  }

  /**
   * Removes the waiters that are finished, and completes their futures once the lock is released.
   */
  void release(Collection<ChannelBuffer> channelBuffers, long now, Consumer<Runnable> afterUnlock) {
    for (var each = waiters.iterator(); each.hasNext(); ) {
      var waiter = each.next();
      if (waiter.done.isDone() || !isPending(waiter, channelBuffers, now)) {
        each.remove();
        afterUnlock.accept(() -> waiter.done.complete(null));
      }
    }
    any = !waiters.isEmpty();
  }

  private static boolean isPending(
      Waiter waiter, Collection<ChannelBuffer> channelBuffers, long now) {
    return channelBuffers.stream()
        .flatMap(channelBuffer -> channelBuffer.links().stream())
        .anyMatch(link -> link.peer.isAwaited(now) && waiter.pending.test(link));
  }

  List<CompletableFuture<@Nullable Void>> unfinished() {
    return waiters.stream().map(Waiter::done).toList();
  }
}
