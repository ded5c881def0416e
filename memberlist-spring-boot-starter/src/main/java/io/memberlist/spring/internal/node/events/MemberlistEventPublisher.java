package io.memberlist.spring.internal.node.events;

import io.memberlist.ConflictDelegate;
import io.memberlist.EventDelegate;
import io.memberlist.JoinResult;
import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.Problem;
import io.memberlist.internal.node.WrappedNodes;
import io.memberlist.spring.event.EventOrigin;
import io.memberlist.spring.event.JoinSucceededEvent;
import io.memberlist.spring.event.MemberlistEvent;
import io.memberlist.spring.event.MemberlistFailedEvent;
import io.memberlist.spring.event.MessageReceivedEvent;
import io.memberlist.spring.event.NodeConflictEvent;
import io.memberlist.spring.event.NodeFailedEvent;
import io.memberlist.spring.event.NodeJoinedEvent;
import io.memberlist.spring.event.NodeLeftEvent;
import io.memberlist.spring.event.NodeReapedEvent;
import io.memberlist.spring.event.NodeRecoveredEvent;
import io.memberlist.spring.event.NodeSuspectedEvent;
import io.memberlist.spring.event.NodeUpdatedEvent;
import io.memberlist.spring.internal.beans.ApplicationThreads;
import io.memberlist.spring.internal.config.MockedNodes;
import io.memberlist.spring.internal.instances.ServiceTags;
import io.memberlist.spring.internal.node.access.Phases;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.SmartLifecycle;

/**
 * Publishes membership changes as application events, one at a time and in order, on a dedicated
 * thread. Events are queued until this publisher starts. When it stops, it goes on delivering the
 * queued events for up to 2 seconds.
 */
public class MemberlistEventPublisher implements EventDelegate, ConflictDelegate, SmartLifecycle {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.events");
  private static final long DRAIN_TIMEOUT_MILLIS = 2000;
  private static final Duration BLOCKED_THRESHOLD = Duration.ofSeconds(10);

  private final ObjectProvider<Memberlist> memberlist;
  private final ApplicationEventPublisher publisher;
  private final EventQueue queue;

  /** The last state that the node reported for each member, by name. Reaped members are removed. */
  private final Map<String, Published> lastPublished = new ConcurrentHashMap<>();

  /** The members from before the node's latest start that it has not heard of since, by name. */
  private final Map<String, Node> unconfirmed = new LinkedHashMap<>();

  /** The node behind the bean, because a call from its threads would upset a test's spy. */
  private volatile @Nullable Memberlist started;

  private final AtomicLong messageSequence = new AtomicLong();
  private volatile @Nullable DeliveryThread delivery;

  private record Published(Node node, List<String> accusers) {}

  /**
   * Creates a publisher, which delivers no events until it is started.
   *
   * @param memberlist source of the events, resolved only when it is needed
   * @param publisher usually the application context
   * @param queue the events awaiting delivery
   */
  public MemberlistEventPublisher(
      ObjectProvider<Memberlist> memberlist,
      ApplicationEventPublisher publisher,
      EventQueue queue) {
    this.memberlist = memberlist;
    this.publisher = publisher;
    this.queue = queue;
  }

  private synchronized @Nullable Published remember(Node node, List<String> accusers) {
    unconfirmed.remove(node.name());
    return lastPublished.put(node.name(), new Published(node, accusers));
  }

  @Override
  public synchronized void notifyJoin(Node node) {
    var source = started;
    if (source != null && node.name().equals(source.config().name())) {
      lastPublished.values().stream()
          .map(Published::node)
          .filter(MemberlistEventPublisher::isMember)
          .forEach(member -> unconfirmed.put(member.name(), member));
    } else {
      reportMissedLeaves(); // The node already knows all members that the same peer has listed.
      var last = lastPublished.get(node.name());
      if (last != null && isMember(last.node) && !isSameLife(last.node, node)) {
        notifyLeave(asLeft(last.node));
      }
    }
    var before = remember(node, List.of());
    var previous = before == null ? null : before.node;
    queue.addChange(origin -> new NodeJoinedEvent(origin, node, previous));
  }

  /** Reports the members that went away while the node was stopped, once it has tried to join. */
  public synchronized void reportMissedLeaves() {
    var source = started;
    for (var member : List.copyOf(unconfirmed.values())) {
      if (source != null && source.node(member.name()).isEmpty()) {
        notifyLeave(asLeft(member));
        lastPublished.remove(member.name()); // The node has no record that it could reap.
      }
    }
    unconfirmed.clear();
  }

  private static boolean isMember(Node node) {
    return !node.state().deadOrLeft();
  }

  private static boolean isSameLife(Node one, Node other) {
    var life = one.tags().get(ServiceTags.LIFE);
    var otherLife = other.tags().get(ServiceTags.LIFE);
    return one.address().equals(other.address())
        && (life == null || otherLife == null || life.equals(otherLife));
  }

  /** A stopped node cannot tell how a member went away, and so reports no failure. */
  private static Node asLeft(Node member) {
    return new Node(
        member.name(),
        member.addressBytes(),
        member.port(),
        member.meta(),
        NodeState.LEFT,
        member.incarnation(),
        Instant.now(),
        member.versions(),
        null);
  }

  @Override
  public void notifyLeave(Node node) {
    remember(node, List.of());
    boolean failed = node.state() == NodeState.DEAD;
    queue.addChange(
        origin -> failed ? new NodeFailedEvent(origin, node) : new NodeLeftEvent(origin, node));
  }

  @Override
  public void notifyUpdate(Node node) {
    var before = remember(node, List.of());
    var previous = before == null ? null : before.node;
    queue.addChange(origin -> new NodeUpdatedEvent(origin, node, previous));
  }

  @Override
  public void notifySuspect(Node node, List<String> accusers) {
    remember(node, accusers);
    queue.addChange(origin -> new NodeSuspectedEvent(origin, node, accusers));
  }

  @Override
  public void notifyRecover(Node node) {
    var before = remember(node, List.of());
    List<String> accusers = before == null ? List.of() : before.accusers;
    queue.addChange(origin -> new NodeRecoveredEvent(origin, node, accusers));
  }

  @Override
  public void notifyReap(Node node) {
    lastPublished.remove(node.name());
    queue.addChange(origin -> new NodeReapedEvent(origin, node));
  }

  @Override
  public void notifyConflict(Node existing, Node other) {
    queue.addChange(origin -> new NodeConflictEvent(origin, existing, other));
  }

  @Override
  public void notifyRejoin(JoinResult result) {
    queue.add(origin -> new JoinSucceededEvent(origin, result.others(), 0, true));
  }

  @Override
  public void notifyFailure(Throwable cause) {
    queue.add(origin -> new MemberlistFailedEvent(origin, cause));
  }

  /** Publishes a user message, on the calling thread. */
  public void publishMessage(byte[] payload) {
    var origin =
        new EventOrigin(memberlist.getObject(), messageSequence.incrementAndGet(), Instant.now());
    publish(new MessageReceivedEvent(origin, payload));
  }

  private void publish(MemberlistEvent event) {
    try {
      publisher.publishEvent(event);
    } catch (Throwable e) {
      log.error("A listener failed to handle a {}", event.getClass().getSimpleName(), e);
    }
  }

  /** Finds a listener that hangs, for which there is no exception with a stack trace to log. */
  private static String describeListener(StackTraceElement... stack) {
    return Arrays.stream(stack)
        .takeWhile(frame -> !frame.getClassName().endsWith("EventMulticaster"))
        .filter(frame -> !frame.getClassName().matches("(java|jdk|sun|org\\.springframework)\\..*"))
        .reduce((inner, outer) -> outer)
        .map(frame -> "Listener " + frame.getClassName() + "." + frame.getMethodName())
        .orElse("A listener");
  }

  /** Returns the number of events waiting to be delivered. */
  public int pending() {
    return queue.size();
  }

  /** Returns a problem if a long-running listener is holding up later events. */
  public List<Problem> problems() {
    return problems(Instant.now());
  }

  List<Problem> problems(Instant now) {
    var running = delivery;
    var since = running == null ? null : running.busySince;
    if (running == null || since == null || since.plus(BLOCKED_THRESHOLD).isAfter(now)) {
      return List.of();
    }
    var text =
        describeListener(running.thread.getStackTrace())
            + " has not returned for "
            + Duration.between(since, now).toSeconds()
            + " s; application events queued behind it: "
            + pending();
    return List.of(new Problem(Problem.Code.CALLBACK_BLOCKED, text, since));
  }

  /**
   * Waits until listeners have processed all queued events, but not for changes that the node has
   * yet to report. Intended for tests. Returns true at once if a listener calls it on the delivery
   * thread.
   *
   * @return false if the wait timed out or the calling thread was interrupted
   */
  public boolean awaitDelivered(Duration limit) {
    var running = delivery;
    if (running != null && running.thread == Thread.currentThread()) {
      return true;
    }
    try {
      return queue.awaitFinished(limit);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  @Override
  public void start() {
    var source = memberlist.getObject();
    if (MockedNodes.isMock(source)) {
      return;
    }
    var running = new DeliveryThread(source);
    forgetUnknownNodes(source);
    started = WrappedNodes.unwrap(source);
    delivery = running;
    running.thread.start();
  }

  /**
   * Drops the saved state of former members that the node no longer knows, as after a restart. The
   * local member's state is kept.
   */
  private void forgetUnknownNodes(Memberlist source) {
    lastPublished
        .values()
        .removeIf(last ->
            !isMember(last.node)
                && !last.node.name().equals(source.config().name())
                && source.node(last.node.name()).isEmpty());
  }

  /** Delivers queued events for up to 2 seconds and drops the rest. */
  @Override
  public void stop() {
    var running = delivery;
    delivery = null;
    if (running != null) {
      running.drainAndStop();
    }
  }

  @Override
  public boolean isRunning() {
    return delivery != null;
  }

  @Override
  public int getPhase() {
    return Phases.EVENTS;
  }

  private final class DeliveryThread {
    private final Thread thread;
    private final Memberlist source;
    private volatile boolean abandoned;
    private volatile @Nullable Instant busySince;

    DeliveryThread(Memberlist source) {
      this.source = source;
      var name = "memberlist-" + source.config().name() + "-events";
      thread = ApplicationThreads.of(publisher).newThread(name, this::run);
    }

    /** Delivers events until stopped, and continues with the next one if a listener throws. */
    private void run() {
      while (!abandoned) {
        try {
          var next = queue.take();
          if (next.isEmpty()) {
            return;
          }
          deliver(next.get());
        } catch (InterruptedException _) {
          // Either a listener left the interrupt flag set, or drainAndStop() has set abandoned.
        } catch (Throwable _) {
          // Even logging a listener's failure can throw if memory is short. Keep delivering.
        }
      }
    }

    private void deliver(EventQueue.PendingEvent event) {
      try {
        busySince = Instant.now();
        publish(event.create(source));
      } finally {
        busySince = null;
        queue.markFinished(1);
      }
    }

    void drainAndStop() {
      queue.endDelivery();
      if (thread == Thread.currentThread()) {
        return;
      }
      try {
        thread.join(DRAIN_TIMEOUT_MILLIS);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
      if (thread.isAlive()) {
        abandoned = true;
        int dropped = queue.clear();
        thread.interrupt();
        log.warn("Dropped {} undelivered events at shutdown", dropped);
      }
    }
  }
}
