package io.memberlist.spring.internal.node.tags;

import io.memberlist.Memberlist;
import io.memberlist.spring.internal.beans.OwnListener;
import io.memberlist.spring.internal.node.join.JoinBoard;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;

/**
 * Tells the features that divide work whether this instance is ready and has joined. It listens
 * from the start, so a feature that is created while a change is being published misses nothing. No
 * method blocks.
 */
public final class InstanceState
    implements ApplicationListener<AvailabilityChangeEvent<ReadinessState>>,
        OwnListener,
        AopInfrastructureBean {
  private final ApplicationContext context;
  private final JoinBoard board;
  private final @Nullable ServiceAnnouncement announcement;
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private volatile boolean accepting;
  private volatile boolean refusing;

  public InstanceState(
      ApplicationContext context, JoinBoard board, @Nullable ServiceAnnouncement announcement) {
    this.context = context;
    this.board = board;
    // Only SpringApplication reports readiness, so any other context starts out as ready.
    boolean reported =
        context.getBeanNamesForType(ApplicationArguments.class, true, false).length > 0;
    accepting = !reported;
    this.announcement = reported ? announcement : null;
  }

  /**
   * Adds a listener, which runs on the thread of each change and must not block. It may also run
   * when nothing has changed. It does not hear of new members, which {@link #hasJoined} counts too.
   */
  public void onChange(Runnable listener) {
    listeners.add(listener);
    board.onChange(listener);
    if (announcement != null) {
      announcement.onChange(listener);
    }
  }

  /** Follows the readiness of this context, ignoring events propagated from child contexts. */
  @Override
  public void onApplicationEvent(AvailabilityChangeEvent<ReadinessState> event) {
    if (event.getSource() instanceof ApplicationContext source && isDescendant(source)) {
      return;
    }
    boolean accepts = event.getState() == ReadinessState.ACCEPTING_TRAFFIC;
    accepting = accepts;
    refusing = !accepts;
    for (var listener : listeners) {
      listener.run();
    }
  }

  /** Goes by the parents, because a source may also be a proxy of this context. */
  private boolean isDescendant(ApplicationContext source) {
    var parent = source.getParent();
    return parent != null && (parent == context || isDescendant(parent));
  }

  /** Returns whether the application accepts traffic and is in service. */
  public boolean isReady() {
    return accepting && (announcement == null || announcement.isUp());
  }

  /** Returns whether the application has said that it refuses traffic, unlike one that starts. */
  public boolean isRefusing() {
    return refusing;
  }

  /** Returns whether this instance, and so any configured like it, has its readiness in a tag. */
  public boolean isAnnounced() {
    return announcement != null;
  }

  /** Returns whether the node has found no other member yet, although its seeds may lead to one. */
  public boolean isSearching() {
    return board.isSearching();
  }

  /** Returns whether a seed has answered in another key, and is asked again. */
  public boolean isKeptOutByKey() {
    return board.isKeptOutByKey();
  }

  /** Sets what tells whether the jobs still wait for the join, which a failed join reports. */
  public void jobsWaitWhile(BooleanSupplier condition) {
    board.jobsWaitWhile(condition);
  }

  /** Returns what the latest join attempt has found instead of a cluster to join. */
  public JoinBoard.Finding finding() {
    return board.finding();
  }

  /**
   * Returns whether a node with seeds has joined or is the cluster's first member. Knowing another
   * member, as after a manual join, also counts unless an automatic join attempt is scheduled.
   */
  public boolean hasJoined(Memberlist node) {
    return board.isSettled() || (board.status().nextAttempt() == null && node.numMembers() > 1);
  }
}
