package io.memberlist.spring.internal.events;

import io.memberlist.Memberlist;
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
      channel = open;
    }
    return open;
  }

  /** Opens the channel, and tries again in the background while the node does not exist yet. */
  public void tryOpen(int retries) {
    if (closed) {
      return;
    }
    try {
      channel();
    } catch (UnsupportedOperationException e) {
      var reason = String.valueOf(e.getMessage());
      parts.losses().warn("Cluster events are neither sent nor received: {}", reason);
    } catch (RuntimeException e) {
      if (retries > 0) {
        CompletableFuture.delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS)
            .execute(() -> tryOpen(retries - 1));
      }
    }
  }

  public void stopReceiving() {
    var open = channel;
    if (open != null) {
      open.stopReceiving();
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
