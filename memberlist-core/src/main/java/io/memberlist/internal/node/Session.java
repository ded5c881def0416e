package io.memberlist.internal.node;

import io.memberlist.Config;
import io.memberlist.Problem;
import java.time.Instant;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** One life of a node, from start to end. */
public interface Session {

  /** Begins lives; each is another one. */
  @FunctionalInterface
  interface Factory {

    /**
     * Makes everything ready; the node is no member yet.
     *
     * @param onFailure told if the life has ended by itself, on a thread that may begin another one
     * @throws io.memberlist.MemberlistException if it cannot work; nothing is left of it then
     */
    Session open(
        Config config, Measurements measurements, BiConsumer<Session, Throwable> onFailure);
  }

  /** The node itself. */
  LocalNode localNode();

  /**
   * Announces the own node, and returns when the application was told of that. On failure
   * everything is closed.
   */
  void start();

  /** The node is to be shut down, perhaps while {@link #start()} waits for the application. */
  void abortStart(RuntimeException cause);

  /** Ends everything, within a few seconds whatever the application does. */
  void shutdown();

  /** Whether {@link #shutdown()} has begun. */
  boolean isClosing();

  /** Whether the caller is one of those that {@link #shutdown()} waits for. */
  boolean ownsCurrentThread();

  /** What is wrong with the node at the moment. */
  List<Problem> problems();

  /** Whether the node has ended without {@link #shutdown()}. */
  boolean hasFailed();

  /** Why the node has ended by itself; null unless it has. */
  @Nullable Failure failure();

  /**
   * What has ended a node that nobody shut down.
   *
   * @param since when
   */
  record Failure(Throwable cause, Instant since) {}
}
