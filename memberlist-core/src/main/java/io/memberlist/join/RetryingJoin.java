package io.memberlist.join;

import io.memberlist.Memberlist;
import io.memberlist.MemberlistException;
import io.memberlist.OperationInterruptedException;
import io.memberlist.internal.guard.Guard;
import java.time.Duration;
import java.util.Collection;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Joins a cluster in the background, and tries again until the node knows other members. It also
 * ends when another member joins this node, or when the node is shut down.
 *
 * <pre>{@code
 * try (var join = RetryingJoin.builder(memberlist, () -> seeds).start()) {
 *   join.await();
 *   ...
 * }
 * }</pre>
 *
 * <p>By default, the pause between attempts begins at 1 s and doubles up to 30 s, and the join
 * never gives up. The default listener logs a failed attempt at INFO for the first 30 seconds,
 * because the seeds may still be starting, and as a warning after that. A failure that waiting
 * cannot fix, such as a wrong key or a name that is taken, is a warning at once.
 */
public final class RetryingJoin implements AutoCloseable {

  private static final long CLOSE_TIMEOUT_MILLIS = 1000;

  private final JoinLoop loop;
  private final Thread thread;

  private RetryingJoin(JoinLoop loop, ThreadFactory threads) {
    this.loop = loop;
    thread = threads.newThread(loop);
  }

  /**
   * Returns a builder for a join of a running node.
   *
   * @param seeds is asked before every attempt for the seeds, {@code [name/]host[:port]}; may block
   */
  public static Builder builder(
      Memberlist memberlist, Supplier<? extends Collection<String>> seeds) {
    return new Builder(memberlist, seeds);
  }

  /**
   * Waits until the node has joined, or has turned out to be {@linkplain JoinFailure#alone() the
   * first member}. The first member goes on trying in the background.
   *
   * @throws MemberlistException the cause of the last failure, if the time-out or the retries have
   *     run out
   * @throws OperationInterruptedException if the join was closed, the node was shut down, or the
   *     calling thread was interrupted
   */
  public void await() {
    try {
      loop.outcome().get();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new OperationInterruptedException("interrupted while waiting for the first join");
    } catch (ExecutionException e) {
      throw e.getCause() instanceof MemberlistException failure
          ? failure
          : new MemberlistException("joining the cluster failed: " + e.getCause(), e.getCause());
    }
  }

  /**
   * Stops trying. An attempt in progress is interrupted and awaited for up to a second, so that the
   * listener is not called afterwards. The node stays in its cluster.
   */
  @Override
  public void close() {
    loop.cancel();
    if (Thread.currentThread() == thread) {
      return;
    }
    thread.interrupt();
    try {
      thread.join(CLOSE_TIMEOUT_MILLIS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** The settings of a {@link RetryingJoin}. Not thread-safe. */
  public static final class Builder {
    private final Memberlist memberlist;
    private final Supplier<? extends Collection<String>> seeds;
    private Backoff backoff = Backoff.DEFAULT;
    private long maxRetries = Long.MAX_VALUE;
    private int minSeeds = 1;
    private @Nullable Duration timeout;
    private @Nullable JoinListener listener;
    private ThreadFactory threads = this::daemonThread;

    private Builder(Memberlist memberlist, Supplier<? extends Collection<String>> seeds) {
      this.memberlist = Objects.requireNonNull(memberlist, "memberlist");
      this.seeds = Objects.requireNonNull(seeds, "seeds");
    }

    /** Sets the pauses between attempts. The default is {@link Backoff#DEFAULT}. */
    public Builder backoff(Backoff backoff) {
      this.backoff = Objects.requireNonNull(backoff, "backoff");
      return this;
    }

    /** Limits the attempts after the first one, to 0 or more. By default there is no limit. */
    public Builder maxRetries(long maxRetries) {
      requireNotNegative("maxRetries", maxRetries);
      this.maxRetries = maxRetries;
      return this;
    }

    /**
     * Sets how many other members the node must know to have joined. The default is 1. With 0, a
     * node that reaches only itself counts as the first member, even if other seeds are down.
     */
    public Builder minSeeds(int minSeeds) {
      requireNotNegative("minSeeds", minSeeds);
      this.minSeeds = minSeeds;
      return this;
    }

    /** Gives up after this time, unless the node is the first member. The default is never. */
    public Builder timeout(Duration timeout) {
      if (timeout.isNegative()) {
        throw new IllegalArgumentException("timeout must not be negative, but is " + timeout);
      }
      this.timeout = timeout;
      return this;
    }

    /** Sets the listener. It replaces the default one, which logs failures. */
    public Builder listener(JoinListener listener) {
      this.listener = Objects.requireNonNull(listener, "listener");
      return this;
    }

    /** Sets the factory of the joining thread. The default makes a daemon thread. */
    public Builder threads(ThreadFactory threads) {
      this.threads = Objects.requireNonNull(threads, "threads");
      return this;
    }

    /** Starts the first attempt, and returns without waiting for it. */
    public RetryingJoin start() {
      var join = new RetryingJoin(loop(JoinLoop.Clock.SYSTEM), threads);
      join.thread.start();
      return join;
    }

    JoinLoop loop(JoinLoop.Clock clock) {
      var told = listener == null ? new LoggingJoinListener(clock) : listener;
      var settings = new JoinLoop.Settings(backoff, maxRetries, minSeeds, timeout);
      return new JoinLoop(memberlist, seeds, settings, told, clock);
    }

    private Thread daemonThread(Runnable task) {
      return Guard.newDaemonThread(memberlist.config().name(), "join", task);
    }

    private static void requireNotNegative(String name, long value) {
      if (value < 0) {
        throw new IllegalArgumentException(name + " must not be negative, but is " + value);
      }
    }
  }
}
