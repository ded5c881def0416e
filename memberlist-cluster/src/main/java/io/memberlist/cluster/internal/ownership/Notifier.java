package io.memberlist.cluster.internal.ownership;

import io.memberlist.cluster.OwnershipChange;
import io.memberlist.cluster.internal.NodeExecutor;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Notifies the application's listener of ownership changes. The listener runs on an executor of its
 * own, so that it cannot delay ownership decisions. Changes that occur while the listener is busy
 * are merged into one notification.
 */
final class Notifier {

  private final NodeExecutor executor;
  private final ApplicationOwners owners;
  private final Consumer<OwnershipChange> listener;
  private final AtomicBoolean due = new AtomicBoolean();
  private final AtomicBoolean keysMoved = new AtomicBoolean();
  private final Map<String, Set<Integer>> reported = new HashMap<>();

  Notifier(NodeExecutor executor, ApplicationOwners owners, Consumer<OwnershipChange> listener) {
    this.executor = executor;
    this.owners = owners;
    this.listener = listener;
  }

  /** Resubmits a pending notification, whose task was dropped when the node stopped. */
  void started() {
    if (due.get()) {
      executor.execute(this::deliver);
    }
  }

  void keysMoved() {
    keysMoved.set(true);
    shardsMayHaveMoved();
  }

  void shardsMayHaveMoved() {
    if (!due.getAndSet(true)) {
      executor.execute(this::deliver);
    }
  }

  /** Returns whether the listener has yet to hear of a change. */
  boolean isDue() {
    return due.get();
  }

  /** Returns whether the caller is inside {@link #deliver}. It takes no lock. */
  boolean isDeliveringThread() {
    return Thread.holdsLock(this);
  }

  void close() {
    executor.close();
  }

  /** Tells the listener, on the calling thread, that keys have changed owners. */
  void deliverNow() {
    keysMoved.set(true);
    deliver();
  }

  private synchronized void deliver() {
    due.set(false);
    boolean moved = keysMoved.getAndSet(false);
    var gained = new HashMap<String, Set<Integer>>();
    var lost = new HashMap<String, Set<Integer>>();
    for (var shards : owners.allShards()) {
      var mine = shards.mine();
      var before = reported.getOrDefault(shards.name(), Set.of());
      reported.put(shards.name(), mine);
      putDifference(gained, shards.name(), mine, before);
      putDifference(lost, shards.name(), before, mine);
    }
    if (moved || !gained.isEmpty() || !lost.isEmpty()) {
      listener.accept(new OwnershipChange(owners.instances(), gained, lost));
    }
  }

  private static void putDifference(
      Map<String, Set<Integer>> into, String name, Set<Integer> all, Set<Integer> except) {
    var difference = new TreeSet<>(all);
    difference.removeAll(except);
    if (!difference.isEmpty()) {
      into.put(name, Collections.unmodifiableSet(difference));
    }
  }
}
