package io.memberlist.spring.internal.ownership;

import io.memberlist.Memberlist;
import io.memberlist.channel.Channel;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.channel.NodeWatcher;
import io.memberlist.cluster.ManagedOwnership;
import io.memberlist.spring.event.MemberlistFailedEvent;
import io.memberlist.spring.internal.OwnListener;
import io.memberlist.spring.internal.node.JoinBoard;
import io.memberlist.spring.internal.node.Seeds;
import io.memberlist.spring.internal.node.ServiceAnnouncement;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.SmartApplicationListener;

/**
 * Marks the instance as ready to own keys while it has joined, accepts traffic, is in service and
 * is not shutting down. The join status and the service announcement have no listeners, so they are
 * polled on the node's clock.
 */
final class Readiness implements SmartApplicationListener, OwnListener, NodeWatcher {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  private final Memberlist node;
  private final ManagedOwnership ownership;
  private final ApplicationContext context;
  private final Channel timers;
  private final JoinBoard board;
  private final boolean hasSeeds;
  private final @Nullable ServiceAnnouncement announcement;

  private final @Nullable ApplicationAvailability availability;
  private final ReadinessState initial;

  /** The readiness from the latest availability event, or null before the first. */
  private @Nullable ReadinessState heard;

  /**
   * Whether the instance may own keys although {@link #announcement} is not up yet. True for an
   * instance that starts alone, as in a test, until the announcement is first up.
   */
  private boolean early;

  private boolean closing;
  private boolean joined;
  private boolean declared;

  private Readiness(
      Memberlist node, ManagedOwnership ownership, ApplicationContext context, boolean alone) {
    early = alone;
    this.node = node;
    this.ownership = ownership;
    this.context = context;
    board = context.getBean(JoinBoard.class);
    hasSeeds = context.getBean(Seeds.class).any();
    // Only SpringApplication reports readiness, so any other context starts out as ready.
    boolean reported = context.getBeanNamesForType(ApplicationArguments.class).length > 0;
    announcement =
        reported ? context.getBeanProvider(ServiceAnnouncement.class).getIfUnique() : null;
    initial =
        reported && !alone ? ReadinessState.REFUSING_TRAFFIC : ReadinessState.ACCEPTING_TRAFFIC;
    availability = context.getBeanProvider(ApplicationAvailability.class).getIfUnique();
    timers = node.channel("memberlist.ownership.readiness", ChannelHandler.NONE);
  }

  /**
   * Starts tracking readiness. An instance that starts {@code alone} is assumed ready until it
   * reports otherwise.
   */
  static Readiness follow(
      Memberlist node,
      ManagedOwnership ownership,
      ConfigurableApplicationContext context,
      boolean alone) {
    var readiness = new Readiness(node, ownership, context, alone);
    context.addApplicationListener(readiness);
    readiness.timers.watch(readiness);
    return readiness;
  }

  @Override
  public boolean supportsEventType(Class<? extends ApplicationEvent> type) {
    return type == ContextClosedEvent.class
        || type == MemberlistFailedEvent.class
        || AvailabilityChangeEvent.class.isAssignableFrom(type);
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
    if (!(event instanceof MemberlistFailedEvent)) {
      follow(event);
    } else if (!timers.isRunning()) {
      // This may call the application's listeners, so it must run without the lock.
      ownership.setReady(false);
    }
  }

  private synchronized void follow(ApplicationEvent event) {
    if (event.getSource() instanceof ApplicationContext source && source != context) {
      return;
    }
    if (event instanceof AvailabilityChangeEvent<?> change) {
      if (change.getState() instanceof ReadinessState state) {
        heard = state;
      }
    } else {
      closing = true;
    }
    if (closing || !isAccepting()) {
      declare(false);
    }
  }

  /**
   * Returns whether the application accepts traffic. Reads the current state until an event
   * arrives, since this listener may have missed one.
   */
  private boolean isAccepting() {
    var state = heard;
    if (state == null) {
      state = availability == null ? initial : availability.getState(ReadinessState.class, initial);
    }
    return state == ReadinessState.ACCEPTING_TRAFFIC;
  }

  @Override
  public void started() {
    synchronized (this) {
      joined = false;
      declared = false;
    }
    poll();
  }

  private void poll() {
    timers.schedule(POLL_INTERVAL, this::poll);
    synchronized (this) {
      joined |= hasJoined();
      declare(joined && isWilling());
    }
  }

  /** Returns whether the instance is ready to own keys, ignoring whether it has joined. */
  synchronized boolean isWilling() {
    boolean up = announcement == null || announcement.isUp();
    early &= !up;
    return (up || early) && isAccepting() && !closing;
  }

  /**
   * Returns whether the node has joined or has nobody to join. Knowing another member, as after a
   * manual join, also counts unless an automatic join attempt is scheduled.
   */
  private boolean hasJoined() {
    var join = board.status();
    boolean byHand = join.nextAttempt() == null && node.numMembers() > 1;
    return !hasSeeds || join.joined() || board.isAlone() || byHand;
  }

  private void declare(boolean ready) {
    // Check the ownership's status too. If the node fails and restarts, the setReady(false) for the
    // failure can arrive after the setReady(true) for the restart.
    if (ready != declared || (ready && ownership.status() == ManagedOwnership.Status.NOT_READY)) {
      try {
        ownership.setReady(ready);
        declared = ready;
      } catch (IllegalStateException e) {
        // The node has just stopped. Readiness is declared again after its next start.
      }
    }
  }

  void close() {
    timers.close();
  }
}
