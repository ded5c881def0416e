package io.memberlist.spring.internal.events;

import io.memberlist.Memberlist;
import io.memberlist.cluster.internal.eviction.EvictionChannel;
import io.memberlist.spring.internal.config.MockedNodes;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.Assert;

/** Keeps the channel of cluster events open on whichever node a supplier returns. */
public final class EventConnection {

  private static final long PAUSE_MILLIS = 50;

  private final Supplier<Memberlist> memberlist;
  private final EventChannel.Parts parts;
  private volatile @Nullable EventChannel channel;
  private volatile boolean closed;
  private @Nullable EvictionChannel evictions;

  public EventConnection(Supplier<Memberlist> memberlist, EventChannel.Parts parts) {
    this.memberlist = memberlist;
    this.parts = parts;
  }

  /** Returns the channel of the current node, and opens it if necessary. */
  public EventChannel channel() {
    var node = memberlist.get();
    var open = channel;
    return open != null && open.node() == node ? open : open(node);
  }

  private synchronized EventChannel open(Memberlist node) {
    Assert.state(!closed, "the application has stopped, so nothing can be published");
    var open = channel;
    if (open == null || open.node() != node) {
      if (open != null) {
        open.close();
      }
      open = EventChannel.open(node, parts);
      if (evictions != null) {
        open.orderAfter(evictions);
      }
      channel = open;
    }
    return open;
  }

  /**
   * Makes received events wait, for up to a second, until their sender's earlier cache evictions
   * have been applied.
   */
  public synchronized void orderAfter(EvictionChannel evictions) {
    this.evictions = evictions;
    current().ifPresent(open -> open.orderAfter(evictions));
  }

  /** Returns the channel if it has been opened. */
  public Optional<EventChannel> current() {
    return Optional.ofNullable(channel);
  }

  /**
   * Opens the channel. If the node does not exist yet, tries again in the background, up to {@code
   * retries} times.
   */
  public void tryOpen(int retries) {
    var missing = openIfNodeExists();
    if (missing != null && retries > 0) {
      CompletableFuture.delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS)
          .execute(() -> tryOpen(retries - 1));
    } else if (missing != null) {
      warn("there is no node yet, so the first publish tries again: " + missing);
    }
  }

  /**
   * Opens the channel, and logs a warning if that fails. Returns the exception from looking up the
   * node if there is no node yet, or else null.
   */
  public @Nullable RuntimeException openIfNodeExists() {
    if (closed) {
      return null;
    }
    Memberlist node;
    try {
      node = Objects.requireNonNull(memberlist.get(), "the supplier has returned null");
    } catch (RuntimeException e) {
      return e;
    }
    try {
      if (!MockedNodes.isMock(node)) {
        channel();
      }
    } catch (RuntimeException e) {
      warn(String.valueOf(e.getMessage()));
    }
    return null;
  }

  private void warn(String reason) {
    if (!closed) {
      parts.losses().warn("Cluster events are neither sent nor received: {}", reason);
    }
  }

  public synchronized void close() {
    closed = true;
    var open = channel;
    if (open != null) {
      open.close();
    }
  }
}
