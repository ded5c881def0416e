package io.memberlist.internal.node;

import io.memberlist.internal.core.Protocol;
import io.memberlist.internal.core.Protocol.RumourProgress;
import io.memberlist.internal.guard.Guard;
import io.memberlist.internal.node.NodeRuntime.Input;
import io.memberlist.internal.node.NodeRuntime.Urgency;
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
  public interface Question<T> {
    /** Called where the core runs. */
    T ask(Protocol protocol, long now);
  }

  /** A command that is finished later, by calling {@code done}. */
  @FunctionalInterface
  public interface Command<T> {
    /** Called where the core runs. */
    void start(Protocol protocol, CompletableFuture<T> done, long now);
  }

  private final NodeRuntime runtime;
  private final Measurements measurements;
  private final boolean published;
  private final Set<CompletableFuture<?>> pending = ConcurrentHashMap.newKeySet();
  private @Nullable Protocol protocol;
  private List<Input> afterwards = new ArrayList<>();
  private List<Input> running = new ArrayList<>();
  private boolean waiting;
  private long version = -1;
  private volatile MembershipView view = MembershipView.empty();
  private volatile boolean left;
  private volatile int queuedBroadcasts;
  private volatile RumourProgress rumours = RumourProgress.NONE;

  ProtocolRunner(NodeRuntime runtime, Measurements measurements) {
    this.runtime = runtime;
    this.measurements = measurements;
    this.published = runtime.threaded();
  }

  void use(Protocol made) {
    protocol = made;
  }

  /** Only for the core's own thread, or for a single-threaded simulation. */
  public Protocol core() {
    return Objects.requireNonNull(protocol);
  }

  /** The table as of the last turn. */
  public MembershipView view() {
    if (!published) {
      look();
    }
    return view;
  }

  private void look() {
    var current = core();
    if (current.version() != version) {
      version = current.version();
      view = current.view();
    }
  }

  /** Whether the own node has left. */
  public boolean left() {
    return published ? left : core().hasLeft();
  }

  /** Number of rumours waiting. */
  public int queuedBroadcasts() {
    return published ? queuedBroadcasts : core().queuedBroadcasts();
  }

  /** How often the queued rumours have been transmitted. */
  public RumourProgress rumours() {
    return published ? rumours : core().rumourProgress();
  }

  /** Asks the core; the answer comes after the view that belongs to it. */
  public <T> CompletableFuture<T> ask(Question<T> question) {
    return command((asked, done, now) -> finish(done, question.ask(asked, now)));
  }

  /** Tells the core something, if the node still runs. Waits for room. */
  public void tell(Input input) {
    runtime.enter(input, Urgency.BLOCKING, 0);
  }

  /**
   * Gives the core a command. The future fails with {@code IllegalStateException} if the node is
   * shut down meanwhile.
   */
  public <T> CompletableFuture<T> command(Command<T> command) {
    var done = new CompletableFuture<T>();
    pending.add(done);
    done.whenComplete((answer, failure) -> pending.remove(done));
    tell(
        new Input() {
          @Override
          public void run(Protocol commanded, long now) {
            try {
              command.start(commanded, done, now);
            } catch (Throwable e) {
              Guard.fail(done, e);
            }
          }

          @Override
          public void discarded() {
            done.completeExceptionally(stopped());
          }
        });
    return done;
  }

  /** Where the core runs: finishes a command once the view is published. */
  public <T> void finish(CompletableFuture<T> done, T answer) {
    afterwards((asked, now) -> done.complete(answer));
  }

  /** Where the core runs: something that has to wait until its turn is over. */
  void afterwards(Input action) {
    waiting = true;
    afterwards.add(action);
  }

  static IllegalStateException stopped() {
    return new IllegalStateException("the node was shut down");
  }

  /** Lets the core take an input. */
  public void take(Input input) {
    try {
      input.run(core(), runtime.nanos());
    } catch (Throwable e) {
      runtime.protocolFailed(e);
    }
  }

  /** Ends a turn of the core: others may see what has changed, and are told of it. */
  public void publish() {
    if (!published && !waiting) {
      return; // as after most inputs of a simulation
    }
    waiting = false;
    do {
      if (published) {
        look();
        left = core().hasLeft();
        int queued = core().queuedBroadcasts();
        rumours = queued == 0 ? RumourProgress.NONE : core().rumourProgress();
        queuedBroadcasts = queued;
        measurements.gauge(Metric.QUEUE_BROADCASTS, queued);
      }
      running.clear();
      var actions = afterwards;
      afterwards = running;
      running = actions;
      for (int i = 0; i < actions.size(); i++) { // without memory there is no iterator either
        take(actions.get(i));
      }
    } while (!afterwards.isEmpty());
  }

  /** Stops the core; whoever still waits for an answer is told. */
  public void stop() {
    core().stop();
    publish();
    failPending(stopped());
  }

  /** Fails all commands that have not completed. */
  public void failPending(RuntimeException why) {
    for (var done : pending) {
      done.completeExceptionally(why);
    }
  }
}
