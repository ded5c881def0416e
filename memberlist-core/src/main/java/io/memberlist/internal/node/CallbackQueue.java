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
 * Tells the application what happened, one event at a time, in the order of the core's decisions.
 * Adding never blocks: above 8192 entries the events of one node are merged, others are dropped and
 * counted.
 */
final class CallbackQueue extends DeliveryQueue {

  static final int LIMIT = 8192;

  private final @Nullable EventDelegate events;
  private final @Nullable ConflictDelegate conflicts;
  private final @Nullable PingDelegate pings;
  private final Measurements measurements;
  private final ArrayDeque<Runnable> queue = new ArrayDeque<>();
  private final Map<String, PendingChange> overflow = new LinkedHashMap<>();

  /** The dead and left nodes that the application hears of; it is not told of the end of others. */
  private final Set<String> departed = new HashSet<>();

  CallbackQueue(NodeRuntime runtime, Config config, Measurements measurements) {
    super(runtime, runtime.logs().state(), "A delegate failed to handle an event");
    this.events = config.events();
    this.conflicts = config.conflict();
    this.pings = config.ping();
    this.measurements = measurements;
  }

  /** Queues an event if anybody wants to know of it. */
  void add(MemberEvent event) {
    if (event instanceof MemberEvent.Change change && events != null) {
      addChange(change, events);
    } else if (event instanceof MemberEvent.Conflict conflict && conflicts != null) {
      var delegate = conflicts;
      addOrDrop(() -> delegate.notifyConflict(conflict.existing(), conflict.other()));
    } else if (event instanceof MemberEvent.PingComplete ping && pings != null) {
      var delegate = pings;
      var payload = ping.payload() == null ? new byte[0] : ping.payload();
      addOrDrop(() -> delegate.notifyPingComplete(ping.node(), ping.rtt(), payload));
    }
  }

  /** A rejoin round reached somebody. */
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
        return; // its join and its end have cancelled each other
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
        arrived();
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
    measurements.gauge(Metric.EVENTS_PENDING, waiting());
    arrived();
  }

  @Override
  int waiting() {
    return queue.size() + overflow.size();
  }

  /** Where it is full, events begin to be merged. */
  @Override
  double fill() {
    return Math.min(1, (double) size() / LIMIT);
  }

  /** Completed when everything queued so far was delivered. */
  CompletableFuture<@Nullable Void> delivered() {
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
      measurements.gauge(Metric.EVENTS_PENDING, waiting());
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
   * What is still to be told about one node, merged so that an application that folds the events
   * ends up with the same member list: join + update = join, join + leave = nothing, leave + join =
   * update.
   */
  static final class PendingChange {

    /** Join, update or leave; null for none of them. */
    private @Nullable Kind membership;

    /** Suspect or recover; null for neither. */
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

    /** Whether the events cancelled each other. */
    boolean isEmpty() {
      return membership == null && suspicion == null && !reaped;
    }

    /** Keeps the names of nodes that are dead or have left, as the application will know them. */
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
