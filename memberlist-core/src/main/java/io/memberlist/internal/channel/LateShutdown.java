package io.memberlist.internal.channel;

import io.memberlist.Memberlist;
import io.memberlist.channel.ChannelHandler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Runs single steps of a node's shutdown early, for an application that keeps its node sending
 * while the application itself shuts down. All methods do nothing for a stopped node or a mock.
 */
public final class LateShutdown {

  private LateShutdown() {}

  /** Keeps the member table current after a leave until the shutdown, even if nothing is sent. */
  public static void keepMembersCurrent(Memberlist node) {
    sessionOf(node).ifPresent(session -> session.memberPolling.neverRest());
  }

  /** Waits until the event delegate has been told of all changes so far. */
  public static void awaitEventDelegate(Memberlist node, Duration timeout) {
    sessionOf(node)
        .ifPresent(session -> session.await(session.host.whenNotified(), timeout.toNanos()));
  }

  /** Tells the watchers of the application's own channels now that the node is about to stop. */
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
   * Excludes the handlers that are busy now from the shutdown's waits, and returns the names of
   * their channels.
   */
  public static List<String> giveUpOnBusyHandlers(Memberlist node) {
    return sessionOf(node)
        .map(session -> new Drain(session).giveUpOnBusyHandlers())
        .orElse(List.of());
  }

  /**
   * Returns the node's running session, if any. It is found through a temporary channel, because
   * that also works if the node is wrapped in a decorator.
   */
  private static Optional<ChannelSession> sessionOf(Memberlist node) {
    try (var channel = node.channel("memberlist.shutdown", ChannelHandler.NONE)) {
      return Optional.ofNullable(
          channel instanceof OpenChannel open ? open.runningSession() : null);
    }
  }
}
