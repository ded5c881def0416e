package io.memberlist.internal.channel;

import io.memberlist.Memberlist;
import io.memberlist.channel.ChannelHandler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Supports keeping a node running while its application shuts down, so that the application can
 * still send. These methods do those steps of the node's shutdown that have to come earlier, such
 * as letting message handlers finish. They do nothing for a stopped node or a mock.
 */
public final class LateShutdown {

  private LateShutdown() {}

  /**
   * Makes the node poll other members for membership changes from when it leaves the cluster until
   * it shuts down, even if it sends no messages. Nobody gossips to a node that has left.
   */
  public static void keepMembersCurrent(Memberlist node) {
    sessionOf(node).ifPresent(session -> session.memberPolling.neverRest());
  }

  /** Waits until the membership listener (event delegate) has been told of all changes so far. */
  public static void awaitEventDelegate(Memberlist node, Duration timeout) {
    sessionOf(node)
        .ifPresent(session -> session.await(session.host.whenNotified(), timeout.toNanos()));
  }

  /**
   * Queues the {@code NodeWatcher.stopping} callback now instead of at the node's shutdown, for
   * each channel that was opened by the application rather than by this library.
   */
  public static void tellWatchers(Memberlist node) {
    sessionOf(node).ifPresent(ChannelSession::stopApplicationChannels);
  }

  /** Waits until the handlers of all channels are idle, and returns the time that remains. */
  public static Duration awaitHandlers(Memberlist node, Duration timeout) {
    return sessionOf(node)
        .map(session -> new Drain(session).untilHandlersAreIdle(timeout.toNanos()))
        .map(Duration::ofNanos)
        .orElse(timeout);
  }

  /**
   * Keeps the node's shutdown from waiting for the message handlers that are busy now, and returns
   * the names of their channels.
   */
  public static List<String> giveUpOnBusyHandlers(Memberlist node) {
    return sessionOf(node)
        .map(session -> new Drain(session).giveUpOnBusyHandlers())
        .orElse(List.of());
  }

  /**
   * Returns the internal state of the node's channels, if the node is running. It is found through
   * a temporary channel, because that also works if the node is wrapped in a decorator.
   */
  private static Optional<ChannelSession> sessionOf(Memberlist node) {
    try (var channel = node.channel("memberlist.shutdown", ChannelHandler.NONE)) {
      return Optional.ofNullable(
          channel instanceof OpenChannel open ? open.runningSession() : null);
    }
  }
}
