package io.memberlist.internal.node;

import io.memberlist.Config;
import io.memberlist.ConflictDelegate;
import io.memberlist.EventDelegate;
import io.memberlist.JoinResult;
import io.memberlist.Node;
import io.memberlist.PingDelegate;
import io.memberlist.internal.core.MemberEvent;
import io.memberlist.internal.core.MemberEvent.Kind;
import io.memberlist.metrics.Metric;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Delivers events to the application's delegates, one at a time and in the order in which the
 * protocol emitted them.
 *
 * <p>Adding an event never blocks, so a slow delegate cannot delay the protocol. When the queue is
 * full, membership events go to an overflow map with one merged entry for each node, which is
 * delivered after the queue. The application then skips intermediate states but still ends with the
 * correct member list. Other events are dropped and counted.
 */
final class CallbackQueue extends DeliveryQueue {

  static final int LIMIT = 8192;

  private final @Nullable EventDelegate events;
  private final @Nullable ConflictDelegate conflicts;
  private final @Nullable PingDelegate pings;
  private final Measurements measurements;
  private final ArrayDeque<Runnable> queue = new ArrayDeque<>();
  private final Map<String, PendingChange> overflow = new LinkedHashMap<>();

  /** The nodes whose leave event the application gets. Only these get a reap event later. */
  private final Set<String> departed = new HashSet<>();

  CallbackQueue(NodeRuntime runtime, Config config, Measurements measurements) {
    super(runtime, runtime.logs().state(), "A delegate failed to handle an event");
    this.events = config.events();
    this.conflicts = config.conflict();
    this.pings = config.ping();
    this.measurements = measurements;
  }

  /** Queues an event if its delegate is configured. */
  void add(MemberEvent event) {
    switch (event) {
      case MemberEvent.Change change -> {
        if (events != null) {
          addChange(change, events);
        }
      }
      case MemberEvent.Conflict(var existing, var other) -> {
        if (conflicts != null) {
          addOrDrop(() -> conflicts.notifyConflict(existing, other));
        }
      }
      case MemberEvent.PingComplete(var node, var rtt, var payload) -> {
        if (pings != null) {
          addOrDrop(
              () -> pings.notifyPingComplete(node, rtt, payload == null ? new byte[0] : payload));
        }
      }
    }
  }

  /** Queues the event for a successful rejoin. */
  void addRejoin(JoinResult result) {
    var delegate = events;
    if (delegate != null) {
      addOrDrop(() -> delegate.notifyRejoin(result));
    }
  }

  private void addChange(MemberEvent.Change change, EventDelegate delegate) {
    var name = change.node().name();
    lock.lock();
    try {
      var merged = overflow.get(name);
      if (change.kind() == Kind.REAP && merged == null && !departed.contains(name)) {
        return; // its join and leave cancelled out, so the application never saw the node
      }
      if (merged != null) {
        measurements.count(Metric.EVENTS_DROPPED);
        merged.merge(change);
        if (merged.isEmpty()) {
          overflow.remove(name);
        }
        return;
      }
      var pending = new PendingChange(change);
      if (hasRoom()) {
        pending.updateDeparted(departed);
        enqueue(() -> pending.deliver(delegate));
      } else {
        overflow.put(name, pending);
        signalQueued();
      }
    } finally {
      lock.unlock();
    }
  }

  private boolean hasRoom() {
    return overflow.isEmpty() && queue.size() < LIMIT;
  }

  private void addOrDrop(Runnable callback) {
    lock.lock();
    try {
      if (hasRoom()) {
        enqueue(callback);
      } else {
        measurements.count(Metric.EVENTS_DROPPED);
      }
    } finally {
      lock.unlock();
    }
  }

  private void enqueue(Runnable callback) {
    queue.add(callback);
    measurements.gauge(Metric.EVENTS_PENDING, sizeLocked());
    signalQueued();
  }

  @Override
  int sizeLocked() {
    return queue.size() + overflow.size();
  }

  @Override
  double fillRatio() {
    return Math.min(1, (double) size() / LIMIT);
  }

  /** Returns a future that completes when everything queued so far has been delivered. */
  CompletableFuture<@Nullable Void> whenDelivered() {
    var done = new CompletableFuture<@Nullable Void>();
    lock.lock();
    try {
      enqueue(() -> done.complete(null));
    } finally {
      lock.unlock();
    }
    return done;
  }

  @Override
  void clear() {
    queue.clear();
    overflow.clear();
  }

  @Override
  @Nullable Runnable poll() {
    var callback = queue.poll();
    if (callback == null && !overflow.isEmpty()) {
      callback = nextMerged();
    }
    if (callback != null) {
      measurements.gauge(Metric.EVENTS_PENDING, sizeLocked());
    }
    return callback;
  }

  private Runnable nextMerged() {
    var merged = overflow.values().iterator();
    var next = merged.next();
    merged.remove();
    next.updateDeparted(departed);
    var delegate = Objects.requireNonNull(events);
    return () -> next.deliver(delegate);
  }

  /**
   * The undelivered events of one node, merged so that the application ends with the same member
   * list: join + update = join, join + leave = nothing, leave + join = update.
   */
  static final class PendingChange {

    /** The pending join, update or leave, if any. */
    private @Nullable Kind membership;

    /** The pending suspect or recover event, if any. */
    private @Nullable Kind suspicion;

    private boolean reaped;
    private Node node;
    private List<String> accusers = List.of();

    PendingChange(MemberEvent.Change first) {
      node = first.node();
      merge(first);
    }

    /** Adds a later event about the same node. */
    void merge(MemberEvent.Change change) {
      node = change.node();
      switch (change.kind()) {
        case JOIN -> {
          membership = membership == Kind.LEAVE ? Kind.UPDATE : Kind.JOIN;
          reaped = false;
        }
        case UPDATE -> membership = membership == null ? Kind.UPDATE : membership;
        case LEAVE -> {
          membership = membership == Kind.JOIN ? null : Kind.LEAVE;
          suspicion = null;
        }
        case SUSPECT -> {
          suspicion = suspicion == Kind.RECOVER ? null : Kind.SUSPECT;
          accusers = change.accusers();
        }
        case RECOVER -> suspicion = suspicion == Kind.SUSPECT ? null : Kind.RECOVER;
        case REAP -> reaped = true;
      }
    }

    /** Returns whether the events have cancelled out. */
    boolean isEmpty() {
      return membership == null && suspicion == null && !reaped;
    }

    /** Updates the set of nodes that the application knows as dead or left after this change. */
    void updateDeparted(Set<String> departed) {
      if (reaped || membership == Kind.JOIN) {
        departed.remove(node.name());
      } else if (membership == Kind.LEAVE) {
        departed.add(node.name());
      }
    }

    void deliver(EventDelegate events) {
      if (membership == Kind.JOIN) {
        events.notifyJoin(node);
      } else if (membership == Kind.UPDATE) {
        events.notifyUpdate(node);
      } else if (membership == Kind.LEAVE) {
        events.notifyLeave(node);
      }
      if (suspicion == Kind.SUSPECT) {
        events.notifySuspect(node, accusers);
      } else if (suspicion == Kind.RECOVER) {
        events.notifyRecover(node);
      }
      if (reaped) {
        events.notifyReap(node);
      }
    }
  }
}
