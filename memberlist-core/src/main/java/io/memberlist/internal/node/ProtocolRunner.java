package io.memberlist.internal.node;

import io.memberlist.internal.core.Protocol;
import io.memberlist.internal.core.Protocol.RumourProgress;
import io.memberlist.internal.guard.Guard;
import io.memberlist.internal.table.MembershipView;
import io.memberlist.metrics.Metric;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Connects other threads to the {@link Protocol}: it queues their calls for the protocol thread,
 * and publishes the protocol's state for them to read.
 *
 * <p>After a batch of tasks, {@link #publish} first stores an immutable view of the member table.
 * Only then does it queue events and complete futures, so whoever learns of a change can already
 * see it. A single-threaded simulation skips the copy and reads the protocol directly.
 */
public final class ProtocolRunner {

  /** A call that returns its result at once. */
  @FunctionalInterface
  public interface Call<T> {
    /** Runs on the protocol thread. */
    T apply(Protocol protocol, long now);
  }

  /** A call whose result comes later, when it completes {@code done}. */
  @FunctionalInterface
  public interface Command<T> {
    /** Runs on the protocol thread. */
    void start(Protocol protocol, CompletableFuture<T> done, long now);
  }

  private final NodeRuntime runtime;
  private final Measurements measurements;
  private final boolean multiThreaded;
  private final Set<CompletableFuture<?>> pending = ConcurrentHashMap.newKeySet();
  private @Nullable Protocol protocol;
  private List<ProtocolTask> afterPublish = new ArrayList<>();
  private List<ProtocolTask> spare = new ArrayList<>();
  private boolean hasActions;
  private long version = -1;
  private volatile MembershipView view = MembershipView.empty();
  private volatile boolean hasLeft;
  private volatile int queuedBroadcasts;
  private volatile RumourProgress rumourProgress = RumourProgress.NONE;

  ProtocolRunner(NodeRuntime runtime, Measurements measurements) {
    this.runtime = runtime;
    this.measurements = measurements;
    this.multiThreaded = runtime.isMultiThreaded();
  }

  void setProtocol(Protocol protocol) {
    this.protocol = protocol;
  }

  /**
   * Returns the protocol, which only the protocol thread or a single-threaded simulation may use.
   */
  public Protocol protocol() {
    return Objects.requireNonNull(protocol);
  }

  /** Returns the latest published view of the member table. */
  public MembershipView view() {
    if (!multiThreaded) {
      refreshView();
    }
    return view;
  }

  private void refreshView() {
    var current = protocol();
    if (current.version() != version) {
      version = current.version();
      view = current.view();
    }
  }

  /** Returns whether this node has left the cluster. */
  public boolean hasLeft() {
    return multiThreaded ? hasLeft : protocol().hasLeft();
  }

  /** Returns the number of membership broadcasts in the queue. */
  public int queuedBroadcasts() {
    return multiThreaded ? queuedBroadcasts : protocol().queuedBroadcasts();
  }

  /** Returns how often the queued broadcasts have been transmitted. */
  public RumourProgress rumourProgress() {
    return multiThreaded ? rumourProgress : protocol().rumourProgress();
  }

  /** Runs a call on the protocol thread. The future completes once its effect is published. */
  public <T> CompletableFuture<T> call(Call<T> call) {
    return startCommand((target, done, now) -> completeAfterPublish(done, call.apply(target, now)));
  }

  /** Runs a task on the protocol thread. The future completes once its effect is published. */
  CompletableFuture<Void> run(ProtocolTask task) {
    return startCommand((protocol, done, now) -> {
      task.run(protocol, now);
      completeAfterPublish(done);
    });
  }

  /** Queues a task, blocking while the queue is full. After a shutdown the task is discarded. */
  public void submit(ProtocolTask task) {
    runtime.submit(task, TaskPriority.BLOCKING, 0);
  }

  /**
   * Starts a command on the protocol thread. The future fails with {@code IllegalStateException} if
   * the node is shut down first.
   */
  public <T> CompletableFuture<T> startCommand(Command<T> command) {
    var done = new CompletableFuture<T>();
    pending.add(done);
    done.whenComplete((result, failure) -> pending.remove(done));
    submit(
        new ProtocolTask() {
          @Override
          public void run(Protocol target, long now) {
            try {
              command.start(target, done, now);
            } catch (Throwable e) {
              Guard.fail(done, e);
            }
          }

          @Override
          public void onDiscard() {
            done.completeExceptionally(shutdownException());
          }
        });
    return done;
  }

  /** Completes a command once its effect is published. Only the protocol thread may call this. */
  public <T> void completeAfterPublish(CompletableFuture<T> done, T result) {
    afterPublish((target, now) -> done.complete(result));
  }

  /**
   * Completes a command that has no result, like {@link #completeAfterPublish(CompletableFuture,
   * Object)}.
   */
  public void completeAfterPublish(CompletableFuture<Void> done) {
    afterPublish((protocol, now) -> done.complete(null));
  }

  /** Defers an action until the next {@link #publish}. Only the protocol thread may call this. */
  void afterPublish(ProtocolTask action) {
    hasActions = true;
    afterPublish.add(action);
  }

  static IllegalStateException shutdownException() {
    return new IllegalStateException("the node was shut down");
  }

  /** Runs a task on the calling thread, which must be the protocol thread. */
  public void runTask(ProtocolTask task) {
    try {
      task.run(protocol(), runtime.nanoTime());
    } catch (Throwable e) {
      runtime.onProtocolError(e);
    }
  }

  /** Publishes the protocol's state to other threads, and then runs the deferred actions. */
  public void publish() {
    if (!multiThreaded && !hasActions) {
      return; // the usual case in a simulation
    }
    hasActions = false;
    do {
      if (multiThreaded) {
        refreshView();
        hasLeft = protocol().hasLeft();
        int queued = protocol().queuedBroadcasts();
        rumourProgress = queued == 0 ? RumourProgress.NONE : protocol().rumourProgress();
        queuedBroadcasts = queued;
        measurements.gauge(Metric.QUEUE_BROADCASTS, queued);
      }
      spare.clear();
      var actions = afterPublish;
      afterPublish = spare;
      spare = actions;
      for (int i = 0; i < actions.size(); i++) { // an iterator could run out of memory
        runTask(actions.get(i));
      }
    } while (!afterPublish.isEmpty());
  }

  /** Stops the protocol, and fails all commands that have not completed. */
  public void stop() {
    protocol().stop();
    publish();
    failPending(shutdownException());
  }

  /** Fails all commands that have not completed. */
  public void failPending(RuntimeException cause) {
    for (var done : pending) {
      done.completeExceptionally(cause);
    }
  }
}
