package io.memberlist.cluster.internal.eviction;

import io.memberlist.channel.Channel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Gathers the reasons for an expensive action on a cache, so that it runs once for many, and rests
 * between two runs. Use it only in turn with the handler of its channel.
 */
final class Debouncer<T> {

  private final Channel channel;
  private final Duration gather;
  private final Duration rest;
  private final BiConsumer<String, List<T>> action;

  /** Has an entry, which may be empty, for each cache whose timer is running. */
  private final Map<String, List<T>> waiting = new HashMap<>();

  Debouncer(Channel channel, Duration gather, Duration rest, BiConsumer<String, List<T>> action) {
    this.channel = channel;
    this.gather = gather;
    this.rest = rest;
    this.action = action;
  }

  void add(String cache, T reason) {
    boolean idle = !waiting.containsKey(cache);
    waiting.computeIfAbsent(cache, unused -> new ArrayList<>()).add(reason);
    if (idle && gather.isZero()) {
      run(cache);
    } else if (idle) {
      channel.schedule(gather, () -> run(cache));
    }
  }

  /** Returns whether the action is yet to run for a reason that was added. */
  boolean isDue(String cache) {
    return !waiting.getOrDefault(cache, List.of()).isEmpty();
  }

  /** Replaces the timers that ended with the node's previous start. */
  void restart() {
    waiting.keySet().forEach(cache -> channel.schedule(gather, () -> run(cache)));
  }

  private void run(String cache) {
    var reasons = waiting.remove(cache);
    if (reasons == null || reasons.isEmpty()) {
      return;
    }
    waiting.put(cache, new ArrayList<>());
    try {
      action.accept(cache, reasons);
    } finally {
      channel.schedule(rest, () -> run(cache));
    }
  }
}
