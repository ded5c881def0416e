package io.memberlist.internal.channel;

import io.memberlist.Memberlist;
import io.memberlist.channel.ChannelHandler;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Serves a node that goes on sending while its application ends. The application needs some steps
 * of the shutdown before then. All methods do nothing for a node that is stopped, or a mock.
 */
public final class LateShutdown {

  private LateShutdown() {}

  /** Keeps the member table current after a leave until the shutdown, even if nothing is sent. */
  public static void keepMembersCurrent(Memberlist node) {
    withSession(node, session -> session.memberPolling.neverRest());
  }

  /** Waits until the event delegate has been told of all changes so far. */
  public static void awaitEventDelegate(Memberlist node, Duration timeout) {
    withSession(node, session -> session.await(session.host.whenNotified(), timeout.toNanos()));
  }

  /** Tells the watchers of the application's own channels now that the node is about to stop. */
  public static void tellWatchers(Memberlist node) {
    withSession(node, ChannelSession::stopApplicationChannels);
  }

  /** Waits for the calls that the handlers of all channels are making, or have queued. */
  public static void awaitHandlers(Memberlist node, Duration timeout) {
    withSession(node, session -> session.awaitHandlers(timeout.toNanos()));
  }

  /** Goes through a channel, because that also reaches a node behind a decorator. */
  private static void withSession(Memberlist node, Consumer<ChannelSession> action) {
    ChannelSession session;
    try (var channel = node.channel("memberlist.shutdown", ChannelHandler.NONE)) {
      session = channel instanceof OpenChannel open ? open.runningSession() : null;
    }
    if (session != null) {
      action.accept(session);
    }
  }
}
