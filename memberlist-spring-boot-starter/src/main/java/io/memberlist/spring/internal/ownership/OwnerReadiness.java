package io.memberlist.spring.internal.ownership;

import io.memberlist.Memberlist;
import io.memberlist.channel.NodeWatcher;
import io.memberlist.cluster.ManagedOwnership;
import io.memberlist.cluster.internal.NodeExecutor;
import io.memberlist.spring.event.MemberlistFailedEvent;
import io.memberlist.spring.internal.beans.OwnListener;
import io.memberlist.spring.internal.config.PropertyBinder;
import io.memberlist.spring.internal.config.checks.Durations;
import io.memberlist.spring.internal.node.join.JoinBoard.Finding;
import io.memberlist.spring.internal.node.tags.InstanceState;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.SmartApplicationListener;

/**
 * Lets the instance own keys while it has joined, is ready and is not shutting down. Keys are given
 * up on the thread that reports the change, and taken on the node's clock.
 *
 * <p>An instance whose seeds stay away for the join-wait counts as joined, because it may be the
 * only one left. One that a seed turns away does not, because that seed's cluster has the keys.
 */
final class OwnerReadiness implements SmartApplicationListener, OwnListener, NodeWatcher {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.join");

  private static final String JOIN_WAIT = "memberlist.coordinator.join-wait";

  /**
   * How long a new member does not count as a join. The attempt that found it may be about to fail,
   * for example because too few seeds have answered.
   */
  private static final Duration END_OF_ATTEMPT = Duration.ofMillis(200);

  private final Memberlist node;
  private final ManagedOwnership ownership;
  private final InstanceState state;
  private final ApplicationContext context;
  private final NodeExecutor timers;
  private final boolean hasSeeds;
  private final Duration joinWait;

  /**
   * Whether the instance may own keys although it is not ready yet. True for an instance that
   * starts alone, as in a test, until it is first ready.
   */
  private boolean early;

  private boolean closing;
  private boolean joined;
  private boolean declared;

  /** When the node started, or its seeds stopped turning it away. Null while they do. */
  private @Nullable Long waitingSinceNanos;

  OwnerReadiness(
      Memberlist node,
      ManagedOwnership ownership,
      InstanceState state,
      boolean hasSeeds,
      boolean alone,
      ConfigurableApplicationContext context) {
    this.node = node;
    this.ownership = ownership;
    this.state = state;
    this.hasSeeds = hasSeeds;
    this.context = context;
    early = alone;
    joinWait =
        PropertyBinder.of(context.getBeanFactory(), context.getEnvironment())
            .bind(JOIN_WAIT, Duration.class)
            .orElseGet(() -> Duration.ofMinutes(1));
    timers = NodeExecutor.open(node, "memberlist.ownership.readiness");
  }

  void follow() {
    state.onChange(this::changed);
    timers.watch(this);
  }

  @Override
  public boolean supportsEventType(Class<? extends ApplicationEvent> type) {
    return type == ContextClosedEvent.class || type == MemberlistFailedEvent.class;
  }

  /**
   * Orders this first, so that the keys are released before other listeners learn of the shutdown.
   */
  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }

  @Override
  public void onApplicationEvent(ApplicationEvent event) {
    if (event instanceof MemberlistFailedEvent && !timers.isRunning()) {
      // This may call the application's listeners, so it must run without the lock.
      ownership.setReady(false);
      timers.execute(this::check); // The node may have been restarted meanwhile.
    } else if (event instanceof ContextClosedEvent && event.getSource() == context) {
      synchronized (this) {
        closing = true;
        declare(false);
      }
    }
  }

  private void changed() {
    synchronized (this) {
      if (!isWilling()) {
        declare(false);
      }
    }
    timers.execute(this::check);
  }

  @Override
  public synchronized void started() {
    joined = false;
    declared = false;
    waitingSinceNanos = null;
    check();
  }

  @Override
  public synchronized void membersChanged() {
    if (!joined) {
      timers.schedule(END_OF_ATTEMPT, this::check);
    }
  }

  private synchronized void check() {
    joined = joined || !hasSeeds || state.hasJoined(node) || hasWaitedInVain();
    declare(joined && isWilling());
  }

  /** A refusal restarts the wait, so a seed that restarts does not hand its keys to an outsider. */
  private boolean hasWaitedInVain() {
    var finding = state.finding();
    if (finding.isRefusal()) {
      waitingSinceNanos = null;
      return false;
    }
    if (waitingSinceNanos == null) {
      waitingSinceNanos = timers.nanoTime();
      timers.schedule(joinWait, this::check);
    }
    var waited = Duration.ofNanos(timers.nanoTime() - waitingSinceNanos);
    if (finding != Finding.SEEDS_AWAY || waited.compareTo(joinWait) < 0) {
      return false;
    }
    log.warn(
        "This instance could not join its seeds within {} ({}), and now takes keys without them",
        Durations.format(joinWait),
        JOIN_WAIT);
    return true;
  }

  /** Returns whether the instance is ready to own keys, ignoring whether it has joined. */
  synchronized boolean isWilling() {
    boolean ready = state.isReady();
    early &= !ready;
    return (ready || (early && !state.isRefusing())) && !closing;
  }

  private void declare(boolean ready) {
    // Check the ownership's status too. If the node fails and restarts, the setReady(false) for the
    // failure can arrive after the setReady(true) for the restart.
    if (ready != declared || (ready && ownership.status() == ManagedOwnership.Status.NOT_READY)) {
      try {
        ownership.setReady(ready);
        declared = ready;
      } catch (IllegalStateException _) {
        // The node has just stopped. Readiness is declared again after its next start.
      }
    }
  }

  void close() {
    timers.close();
  }
}
