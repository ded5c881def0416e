package io.memberlist.internal.node;

import io.memberlist.Config;
import io.memberlist.Problem;
import java.time.Instant;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** One run of a node, from a start to the following shutdown. A restart creates a new session. */
public interface Session {

  /** Creates a session for each start. */
  @FunctionalInterface
  interface Factory {

    /**
     * Creates a session and binds its transport, without starting it.
     *
     * @param onFailure called if the session fails, on a thread that may start another one
     * @throws io.memberlist.MemberlistException if the session cannot be created, in which case
     *     nothing stays open
     */
    Session open(
        Config config, Measurements measurements, BiConsumer<Session, Throwable> onFailure);
  }

  /** Returns the node that this session runs. */
  LocalNode localNode();

  /**
   * Starts the node, and returns once its own join event has been delivered. If that fails, the
   * session is shut down.
   */
  void start();

  /** Makes a {@link #start()} that is waiting for a delegate throw the given exception. */
  void abortStart(RuntimeException cause);

  /** Ends the session as after a fatal error, without a leave and without blocking. */
  void fail(Throwable cause);

  /** Stops the node within a few seconds, even if a delegate blocks. */
  void shutdown();

  /** Returns whether the session has failed or {@link #shutdown()} has begun. */
  boolean isClosing();

  /** Returns whether {@link #shutdown()} waits for the calling thread. */
  boolean ownsCurrentThread();

  /** Returns the node's current problems. */
  List<Problem> problems();

  /** Returns whether the node has stopped without a call of {@link #shutdown()}. */
  boolean hasFailed();

  /** Returns why the node stopped unexpectedly, or null if it did not. */
  @Nullable Failure failure();

  /**
   * The unexpected end of a session.
   *
   * @param since when it ended
   */
  record Failure(Throwable cause, Instant since) {}
}
