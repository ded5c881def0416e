package io.memberlist.spring.internal.ui;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Samples the messages to show. Lost messages and indirect pings come first, and the rest are
 * picked in proportion to their kinds.
 */
final class TrafficSample {

  /** The limit per {@code traffic} event, of which there are four a second. */
  static final int MAX_MESSAGES = 15;

  private TrafficSample() {}

  /**
   * Returns the data of a {@code traffic} event.
   *
   * @param millis epoch milliseconds at which {@code nanos} was read
   * @param count how many messages there were
   */
  static String json(long millis, long nanos, long count, List<ObservedMessage> seen) {
    var json = new JsonWriter().object().field("t", millis).field("of", count).name("m").array();
    for (var message : pick(seen)) {
      json.array()
          .value(Math.max(0, TimeUnit.NANOSECONDS.toMillis(message.nanos() - nanos)))
          .value(String.valueOf(message.kind()))
          .value(String.valueOf(message.from()))
          .value(String.valueOf(message.to()))
          .value(message.arrived() ? 1L : 0L)
          .endArray();
    }
    return json.endArray().endObject().toString();
  }

  static List<ObservedMessage> pick(List<ObservedMessage> seen) {
    var picked = new ArrayList<ObservedMessage>();
    seen.stream().filter(ObservedMessage::hasPriority).limit(MAX_MESSAGES).forEach(picked::add);
    var rest = new ArrayList<>(seen.stream().filter(message -> !message.hasPriority()).toList());
    rest.sort(Comparator.comparing(ObservedMessage::kind).thenComparing(ObservedMessage::nanos));
    int slots = Math.min(MAX_MESSAGES - picked.size(), rest.size());
    for (int i = 0; i < slots; i++) {
      picked.add(rest.get((int) ((i + 0.5) * rest.size() / slots)));
    }
    picked.sort(Comparator.comparing(ObservedMessage::nanos));
    return picked;
  }
}
