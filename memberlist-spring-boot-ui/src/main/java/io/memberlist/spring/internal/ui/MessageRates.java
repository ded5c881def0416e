package io.memberlist.spring.internal.ui;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.metrics.Metric;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.function.ToLongFunction;

/** Samples a node's counters for the messages per second of each kind, while a page is open. */
final class MessageRates {

  private static final int MAX_SAMPLES = 120;
  private static final List<Metric> DROPPED =
      Arrays.stream(Metric.values())
          .filter(metric -> metric.name().startsWith("PACKETS_DROPPED"))
          .toList();

  /** The counts of one second, or the running totals. */
  private record Sample(
      long at, long ping, long gossip, long sync, long user, long bytes, long dropped) {}

  private Memberlist memberlist;
  private final Deque<Sample> samples = new ArrayDeque<>();
  private Sample totals;

  MessageRates(Memberlist memberlist, long now) {
    this.memberlist = memberlist;
    totals = totals(now);
  }

  /** Goes on with the node that has replaced the sampled one, if the view has restarted. */
  void follow(Memberlist current, long now) {
    if (current != memberlist) {
      memberlist = current;
      totals = totals(now);
    }
  }

  private Sample totals(long now) {
    ToLongFunction<Metric> get = memberlist.statistics()::get;
    return new Sample(
        now,
        get.applyAsLong(Metric.MESSAGES_SENT_PROBE),
        get.applyAsLong(Metric.MESSAGES_SENT_GOSSIP),
        get.applyAsLong(Metric.MESSAGES_SENT_EXCHANGE),
        get.applyAsLong(Metric.MESSAGES_SENT_APPLICATION),
        get.applyAsLong(Metric.UDP_SENT) + get.applyAsLong(Metric.TCP_SENT),
        DROPPED.stream().mapToLong(get).sum());
  }

  /** Takes a sample and returns the data of a {@code rates} event. */
  String sample(long now) {
    var current = totals(now);
    var sample =
        new Sample(
            now,
            current.ping - totals.ping,
            current.gossip - totals.gossip,
            current.sync - totals.sync,
            current.user - totals.user,
            current.bytes - totals.bytes,
            current.dropped - totals.dropped);
    totals = current;
    samples.addLast(sample);
    if (samples.size() > MAX_SAMPLES) {
      samples.removeFirst();
    }
    var json =
        new JsonWriter()
            .object()
            .field("t", now)
            .field("ping", sample.ping)
            .field("gossip", sample.gossip)
            .field("sync", sample.sync)
            .field("user", sample.user)
            .field("bytes", sample.bytes)
            .field("dropped", sample.dropped);
    writeRtt(json);
    return json.endObject().toString();
  }

  private void writeRtt(JsonWriter json) {
    var localName = memberlist.config().name();
    var millis =
        memberlist.members().stream()
            .filter(node -> !node.name().equals(localName))
            .map(Node::lastRtt)
            .filter(rtt -> rtt != null)
            .mapToDouble(rtt -> rtt.toNanos() / 1e6)
            .sorted()
            .toArray();
    if (millis.length > 0) {
      json.name("rtt").array().value(millis[millis.length / 2]).value(millis[millis.length - 1]);
      json.endArray();
    }
  }

  /** Returns the recent samples as JSON, to initialize the charts. */
  String series() {
    var json = new JsonWriter().object();
    if (!samples.isEmpty()) {
      json.field("from", samples.getFirst().at);
    }
    json.field("step", 1000);
    column(json, "ping", Sample::ping);
    column(json, "gossip", Sample::gossip);
    column(json, "sync", Sample::sync);
    column(json, "user", Sample::user);
    return json.endObject().toString();
  }

  private void column(JsonWriter json, String name, ToLongFunction<Sample> value) {
    json.name(name).array();
    samples.forEach(sample -> json.value(value.applyAsLong(sample)));
    json.endArray();
  }
}
