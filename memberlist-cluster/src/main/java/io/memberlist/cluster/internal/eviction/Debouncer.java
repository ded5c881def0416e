package io.memberlist.cluster.internal.eviction;

import io.memberlist.channel.Channel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Batches requests for an expensive action, separately for each cache. The action runs {@code
 * gather} after the first request, and at least {@code rest} passes before it runs again. Use this
 * class only from the callbacks and tasks of its channel, which run one at a time.
 */
final class Debouncer<T> {

  private final Channel channel;
  private final Duration gather;
  private final Duration rest;
  private final BiConsumer<String, List<T>> action;

  /** The pending requests by cache. A cache has an entry, possibly empty, while its timer runs. */
  private final Map<String, List<T>> waiting = new HashMap<>();

  private final Map<String, Channel.Timer> timers = new HashMap<>();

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
      schedule(cache, gather);
    }
  }

  /** Sets the timers anew. A node drops them when it stops, and an error may have lost some. */
  void restart() {
    waiting.keySet().forEach(cache -> schedule(cache, gather));
  }

  private void schedule(String cache, Duration delay) {
    var replaced = timers.put(cache, channel.schedule(delay, () -> run(cache)));
    if (replaced != null) {
      replaced.cancel();
    }
  }

  private void run(String cache) {
    timers.remove(cache);
    var reasons = waiting.remove(cache);
    if (reasons == null || reasons.isEmpty()) {
      return;
    }
    waiting.put(cache, new ArrayList<>());
    try {
      action.accept(cache, reasons);
    } finally {
      schedule(cache, rest);
    }
  }
}
