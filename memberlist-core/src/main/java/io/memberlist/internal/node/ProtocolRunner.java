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
 * Questions and commands for the core, and what is published of it after each turn. Events and
 * answers come after the view that belongs to them, so that whoever is told of a change can see it.
 */
public final class ProtocolRunner {

  /** A question to the core. */
  @FunctionalInterface
  public interface Call<T> {
    /** Called where the core runs. */
    T apply(Protocol protocol, long now);
  }

  /** A command that is finished later, by calling {@code done}. */
  @FunctionalInterface
  public interface Command<T> {
    /** Called where the core runs. */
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

  /** Only for the core's own thread, or for a single-threaded simulation. */
  public Protocol protocol() {
    return Objects.requireNonNull(protocol);
  }

  /** The table as of the last turn. */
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

  /** Whether the own node has left. */
  public boolean hasLeft() {
    return multiThreaded ? hasLeft : protocol().hasLeft();
  }

  /** Number of rumours waiting. */
  public int queuedBroadcasts() {
    return multiThreaded ? queuedBroadcasts : protocol().queuedBroadcasts();
  }

  /** How often the queued rumours have been transmitted. */
  public RumourProgress rumourProgress() {
    return multiThreaded ? rumourProgress : protocol().rumourProgress();
  }

  /** Asks the core; the answer comes after the view that belongs to it. */
  public <T> CompletableFuture<T> call(Call<T> call) {
    return startCommand((target, done, now) -> completeAfterPublish(done, call.apply(target, now)));
  }

  /** Runs a task on the protocol thread. The future completes once its effect is published. */
  CompletableFuture<Void> run(ProtocolTask task) {
    return startCommand(
        (protocol, done, now) -> {
          task.run(protocol, now);
          completeAfterPublish(done);
        });
  }

  /** Tells the core something, if the node still runs. Waits for room. */
  public void submit(ProtocolTask task) {
    runtime.submit(task, TaskPriority.BLOCKING, 0);
  }

  /**
   * Gives the core a command. The future fails with {@code IllegalStateException} if the node is
   * shut down meanwhile.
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

  /** Where the core runs: finishes a command once the view is published. */
  public <T> void completeAfterPublish(CompletableFuture<T> done, T result) {
    afterPublish((target, now) -> done.complete(result));
  }

  /** Completes a command without a result once the current task's effect is published. */
  public void completeAfterPublish(CompletableFuture<Void> done) {
    afterPublish((protocol, now) -> done.complete(null));
  }

  /** Where the core runs: something that has to wait until its turn is over. */
  void afterPublish(ProtocolTask action) {
    hasActions = true;
    afterPublish.add(action);
  }

  static IllegalStateException shutdownException() {
    return new IllegalStateException("the node was shut down");
  }

  /** Lets the core take an input. */
  public void runTask(ProtocolTask task) {
    try {
      task.run(protocol(), runtime.nanoTime());
    } catch (Throwable e) {
      runtime.onProtocolError(e);
    }
  }

  /** Ends a turn of the core: others may see what has changed, and are told of it. */
  public void publish() {
    if (!multiThreaded && !hasActions) {
      return; // as after most inputs of a simulation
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
      for (int i = 0; i < actions.size(); i++) { // without memory there is no iterator either
        runTask(actions.get(i));
      }
    } while (!afterPublish.isEmpty());
  }

  /** Stops the core; whoever still waits for an answer is told. */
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
