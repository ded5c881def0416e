package io.memberlist.spring.cluster;

import io.memberlist.EventDelegate;
import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.spring.discovery.ServiceTags;
import io.memberlist.spring.event.MemberlistEvent;
import io.memberlist.spring.event.MemberlistStartedEvent;
import io.memberlist.spring.event.MemberlistStoppedEvent;
import io.memberlist.spring.internal.Listeners;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor.DiscardPolicy;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ApplicationListener;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

/**
 * Selects the earliest-started live instance of this application for work that only one instance
 * should do. This is best effort, not a lock. During a network partition each side has a
 * coordinator, and there may briefly be none or two.
 *
 * <p>Members are checked periodically, but only once this bean is queried or its events have a
 * listener.
 */
public final class MemberlistCoordinator
    implements ApplicationListener<MemberlistEvent>,
        EventDelegate, // kept for compatibility; its callbacks do nothing
        SmartInitializingSingleton,
        AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.coordinator");

  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final int MOST_EARLY_CALLS = 1000;

  /** Marks a deferred call that is running, so that the same call cannot overlap it. */
  private static final Runnable BEING_MADE = () -> {};

  private final Supplier<Memberlist> memberlist;
  private final Duration settleTime;
  private final int minMembers;
  private final ApplicationEventPublisher publisher;
  private final ScheduledExecutorService timer;

  /** Calls deferred while there was no coordinator. Each distinct call runs once. */
  private final Map<Object, Runnable> earlyCalls = new LinkedHashMap<>();

  /** Names of the alive instances with their starts in milliseconds since 1970. */
  private Map<String, Long> instances = Collections.emptyMap();

  private long settledAtNanos;
  private @Nullable Future<?> nextLook;
  private boolean here;
  private boolean warned;
  private volatile @Nullable String current;
  private volatile boolean wanted;
  private volatile boolean looked;

  /**
   * Creates an instance with no coordinator selected yet.
   *
   * @param memberlist the node; looked up when it is needed
   * @param settleTime how long the membership must have been stable
   * @param minMembers the minimum number of live instances required for a coordinator
   * @param publisher is notified when this instance gains or loses the coordinator role
   */
  public MemberlistCoordinator(
      Supplier<Memberlist> memberlist,
      Duration settleTime,
      int minMembers,
      ApplicationEventPublisher publisher) {
    this.memberlist = memberlist;
    this.settleTime = settleTime;
    this.minMembers = minMembers;
    this.publisher = publisher;
    this.wanted = !(publisher instanceof ApplicationContext);
    var threads = new CustomizableThreadFactory("memberlist-coordinator-");
    threads.setDaemon(true);
    // what is scheduled after the end is dropped
    this.timer = new ScheduledThreadPoolExecutor(1, threads, new DiscardPolicy());
  }

  /** Checks for coordinator event listeners once they are registered, before the node starts. */
  @Override
  public void afterSingletonsInstantiated() {
    if (Listeners.exist(publisher, CoordinatorGrantedEvent.class)
        || Listeners.exist(publisher, CoordinatorRevokedEvent.class)) {
      wanted = true;
      publish(look());
    }
  }

  /** Returns whether this application is the coordinator. */
  public boolean isCoordinator() {
    var name = current();
    return name.isPresent() && name.get().equals(memberlist.get().config().name());
  }

  /** Returns the coordinator's node name, or empty if there is no coordinator. */
  public Optional<String> current() {
    if (memberlist.get().status() != Memberlist.Status.RUNNING) {
      return Optional.empty();
    }
    wanted = true;
    if (!looked) {
      var event = look();
      timer.execute(() -> publish(event)); // whoever asks need not wait for listeners
    }
    return Optional.ofNullable(current);
  }

  /**
   * Like {@link #current()}, but does not start the periodic checks. Meant for monitoring, which
   * should not activate a feature that the application does not use.
   */
  public Optional<String> peek() {
    if (wanted) {
      return current();
    }
    var all = candidates();
    return all.isEmpty() || sinceLastChange(all).compareTo(settleTime) < 0
        ? Optional.empty()
        : oldest(alive(all));
  }

  /**
   * Whether a call may be made now.
   *
   * @param call the same for each call of a method
   * @param later makes the call; used as soon as this application becomes the coordinator, if there
   *     is none yet
   */
  synchronized boolean allows(Object call, Runnable later) {
    if (isCoordinator()) {
      return !earlyCalls.containsKey(call);
    }
    if (!instances.containsKey(current) && earlyCalls.size() < MOST_EARLY_CALLS) {
      earlyCalls.putIfAbsent(call, later);
    }
    return false;
  }

  /** Records that a deferred call has finished. */
  synchronized void madeUpFor(Object call) {
    earlyCalls.remove(call);
  }

  @Override
  public void onApplicationEvent(MemberlistEvent event) {
    if (wanted
        && (event instanceof MemberlistStartedEvent || event instanceof MemberlistStoppedEvent)) {
      publish(look());
    }
  }

  /** Listeners run outside of the lock. */
  private void publish(@Nullable ApplicationEvent event) {
    if (event != null) {
      publisher.publishEvent(event);
    }
  }

  /** Checks the members, and picks the coordinator once they have been stable for long enough. */
  private synchronized @Nullable ApplicationEvent look() {
    lookIn(PAUSE_NANOS);
    var all = candidates();
    looked = !all.isEmpty();
    if (!looked) {
      instances = Collections.emptyMap();
      return decide(); // step down now, or there would be two coordinators
    }
    var alive = alive(all);
    if (!alive.equals(instances)) {
      var quiet = instances.isEmpty() ? sinceLastChange(all) : Duration.ZERO;
      settledAtNanos = System.nanoTime() + settleTime.minus(quiet).toNanos();
      instances = alive;
    }
    long left = settledAtNanos - System.nanoTime();
    if (left > 0) {
      lookIn(Math.min(left, PAUSE_NANOS));
      return null;
    }
    var event = decide();
    if (!all.get(0).isNamed() && !warned) {
      warned = true;
      log.warn(
          "This node's metadata has no application name, so all members without one are treated as"
              + " the same application, and the first by name is the coordinator ({}). A Delegate"
              + " bean that supplies metadata can add the name with Tags.encode(nodeTags.all())",
          current);
    }
    return event;
  }

  /** Returns this application's instances in any state; none unless the local node is alive. */
  private List<Instance> candidates() {
    var node = memberlist.get();
    if (node.status() != Memberlist.Status.RUNNING) {
      return List.of();
    }
    return node.node(node.config().name())
        .filter(local -> local.state() == NodeState.ALIVE)
        .map(Instance::of)
        .map(local -> node.allNodes().stream().map(Instance::of).filter(local::isLike).toList())
        .orElse(List.of());
  }

  private static Map<String, Long> alive(List<Instance> all) {
    return all.stream()
        .filter(each -> each.node.state() == NodeState.ALIVE && each.since() >= 0)
        .collect(Collectors.toMap(each -> each.node.name(), Instance::since));
  }

  private Optional<String> oldest(Map<String, Long> starts) {
    var order = Map.Entry.<String, Long>comparingByValue().thenComparing(Map.Entry::getKey);
    return starts.size() < minMembers
        ? Optional.empty()
        : starts.entrySet().stream().min(order).map(Map.Entry::getKey);
  }

  private void lookIn(long nanos) {
    if (nextLook != null) {
      nextLook.cancel(false);
    }
    nextLook = timer.schedule(() -> publish(look()), nanos, TimeUnit.NANOSECONDS);
  }

  /** Not negative, as the clock may have been set back. */
  private static Duration sinceLastChange(List<Instance> all) {
    var last = all.stream().map(each -> each.node.stateChange()).max(Comparator.naturalOrder());
    var time = Duration.between(last.orElseThrow(), Instant.now());
    return time.isNegative() ? Duration.ZERO : time;
  }

  private @Nullable ApplicationEvent decide() {
    current = oldest(instances).orElse(null);
    boolean before = here;
    here = current != null && current.equals(memberlist.get().config().name());
    if (here) {
      earlyCalls.values().forEach(timer::execute);
      earlyCalls.replaceAll((call, later) -> BEING_MADE);
    } else if (current != null) {
      earlyCalls.values().removeIf(later -> later != BEING_MADE);
    }
    if (here == before) {
      return null;
    }
    log.info(
        here
            ? "{} is now the coordinator of its application (best effort, not a lock)"
            : "{} is no longer the coordinator of its application",
        memberlist.get().config().name());
    return here ? new CoordinatorGrantedEvent(this) : new CoordinatorRevokedEvent(this);
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }

  /**
   * A member with what it says of itself. Those that do not name their application, such as nodes
   * whose Delegate bean has metadata of its own, are taken for one application.
   */
  private record Instance(Node node, Map<String, String> tags) {

    static Instance of(Node node) {
      return new Instance(node, node.tags());
    }

    boolean isNamed() {
      return tags.containsKey(ServiceTags.APP);
    }

    boolean isLike(Instance other) {
      return isNamed()
          ? Objects.equals(tags.get(ServiceTags.APP), other.tags.get(ServiceTags.APP))
          : !other.isNamed() && (node.meta().length == 0) == (other.node.meta().length == 0);
    }

    /**
     * Start in milliseconds since 1970, negative if that cannot be read; without the name of an
     * application always 0, so that the names of the nodes decide.
     */
    long since() {
      try {
        return isNamed() ? Long.parseLong(tags.getOrDefault(ServiceTags.SINCE, "")) : 0;
      } catch (NumberFormatException e) {
        return -1;
      }
    }
  }
}
