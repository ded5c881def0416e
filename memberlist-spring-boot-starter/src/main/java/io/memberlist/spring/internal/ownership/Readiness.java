package io.memberlist.spring.internal.ownership;

import io.memberlist.Memberlist;
import io.memberlist.channel.Channel;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.channel.NodeWatcher;
import io.memberlist.cluster.ManagedOwnership;
import io.memberlist.spring.event.MemberlistFailedEvent;
import io.memberlist.spring.internal.OwnListener;
import io.memberlist.spring.internal.node.InstanceState;
import java.time.Duration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.SmartApplicationListener;

/**
 * Lets the instance own keys while it has joined, is ready and is not shutting down. Keys are given
 * up on the thread that reports the change, and taken on the node's clock.
 */
final class Readiness implements SmartApplicationListener, OwnListener, NodeWatcher {
  /**
   * How long a new member does not count as a join. The attempt that found it may be about to fail,
   * for example because too few seeds have answered.
   */
  private static final Duration END_OF_ATTEMPT = Duration.ofMillis(200);

  private final Memberlist node;
  private final ManagedOwnership ownership;
  private final InstanceState state;
  private final ApplicationContext context;
  private final Channel timers;
  private final boolean hasSeeds;

  /**
   * Whether the instance may own keys although it is not ready yet. True for an instance that
   * starts alone, as in a test, until it is first ready.
   */
  private boolean early;

  private boolean closing;
  private boolean joined;
  private boolean declared;

  Readiness(
      Memberlist node,
      ManagedOwnership ownership,
      InstanceState state,
      boolean hasSeeds,
      boolean alone,
      ApplicationContext context) {
    this.node = node;
    this.ownership = ownership;
    this.state = state;
    this.hasSeeds = hasSeeds;
    this.context = context;
    early = alone;
    timers = node.channel("memberlist.ownership.readiness", ChannelHandler.NONE);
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
    check();
  }

  @Override
  public synchronized void membersChanged() {
    if (!joined) {
      timers.schedule(END_OF_ATTEMPT, this::check);
    }
  }

  private synchronized void check() {
    joined = joined || !hasSeeds || state.hasJoined(node);
    declare(joined && isWilling());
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
