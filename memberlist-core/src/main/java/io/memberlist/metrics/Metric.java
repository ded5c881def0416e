package io.memberlist.metrics;

import static io.memberlist.metrics.Metric.Kind.COUNTER;
import static io.memberlist.metrics.Metric.Kind.GAUGE;
import static io.memberlist.metrics.Metric.Kind.SAMPLE;
import static io.memberlist.metrics.Metric.Kind.TIMER;

import org.jspecify.annotations.Nullable;

/**
 * The metrics of a node, a superset of those in HashiCorp's memberlist.
 *
 * <p>A metric with a tag has one constant for each value of the tag; no tag ever holds a peer's
 * name or address.
 */
public enum Metric {
  TCP_ACCEPT("memberlist.tcp.accept", COUNTER, ""),
  TCP_CONNECT("memberlist.tcp.connect", COUNTER, ""),
  TCP_SENT("memberlist.tcp.sent", COUNTER, "bytes"),
  UDP_SENT("memberlist.udp.sent", COUNTER, "bytes"),
  UDP_RECEIVED("memberlist.udp.received", COUNTER, "bytes"),
  MSG_ALIVE("memberlist.msg.alive", COUNTER, ""),
  MSG_SUSPECT("memberlist.msg.suspect", COUNTER, ""),
  MSG_DEAD("memberlist.msg.dead", COUNTER, ""),
  DEGRADED_PROBE("memberlist.degraded.probe", COUNTER, ""),
  DEGRADED_TIMEOUT("memberlist.degraded.timeout", COUNTER, ""),
  HEALTH_SCORE("memberlist.health.score", GAUGE, ""),
  NODE_INSTANCES_ALIVE(
      "memberlist.node.instances", GAUGE, "", "node.state", "alive", "memberlist.node.instances"),
  NODE_INSTANCES_SUSPECT(
      "memberlist.node.instances", GAUGE, "", "node.state", "suspect", "memberlist.node.instances"),
  NODE_INSTANCES_DEAD(
      "memberlist.node.instances", GAUGE, "", "node.state", "dead", "memberlist.node.instances"),
  NODE_INSTANCES_LEFT(
      "memberlist.node.instances", GAUGE, "", "node.state", "left", "memberlist.node.instances"),
  SIZE_LOCAL("memberlist.size.local", GAUGE, "bytes"),
  SIZE_REMOTE("memberlist.size.remote", SAMPLE, "bytes"),
  QUEUE_BROADCASTS("memberlist.queue.broadcasts", GAUGE, ""),
  PROBE_NODE("memberlist.probe.node", TIMER, "", null, null, "memberlist.probeNode"),
  GOSSIP("memberlist.gossip", TIMER, ""),
  PUSH_PULL_NODE_SUCCESS(
      "memberlist.push.pull.node", TIMER, "", "outcome", "success", "memberlist.pushPullNode"),
  PUSH_PULL_NODE_FAILURE(
      "memberlist.push.pull.node", TIMER, "", "outcome", "failure", "memberlist.pushPullNode"),
  PROBE_RTT("memberlist.probe.rtt", TIMER),
  MEMBERS("memberlist.members", GAUGE),
  NODE_CHANGES_JOINED("memberlist.node.changes", COUNTER, "change", "joined"),
  NODE_CHANGES_LEFT("memberlist.node.changes", COUNTER, "change", "left"),
  NODE_CHANGES_FAILED("memberlist.node.changes", COUNTER, "change", "failed"),
  NODE_CHANGES_UPDATED("memberlist.node.changes", COUNTER, "change", "updated"),
  NODE_CHANGES_SUSPECTED("memberlist.node.changes", COUNTER, "change", "suspected"),
  NODE_CHANGES_RECOVERED("memberlist.node.changes", COUNTER, "change", "recovered"),
  REFUTATIONS("memberlist.refutations", COUNTER),
  JOINS_SUCCESS("memberlist.joins", COUNTER, "outcome", "success"),
  JOINS_FAILURE("memberlist.joins", COUNTER, "outcome", "failure"),
  PACKETS_DROPPED_LABEL("memberlist.packets.dropped", COUNTER, "reason", "label"),
  PACKETS_DROPPED_DECRYPT("memberlist.packets.dropped", COUNTER, "reason", "decrypt"),
  PACKETS_DROPPED_CRC("memberlist.packets.dropped", COUNTER, "reason", "crc"),
  PACKETS_DROPPED_DECODE("memberlist.packets.dropped", COUNTER, "reason", "decode"),
  PACKETS_DROPPED_UNSUPPORTED("memberlist.packets.dropped", COUNTER, "reason", "unsupported"),
  PACKETS_DROPPED_QUEUE_FULL("memberlist.packets.dropped", COUNTER, "reason", "queue_full"),
  PACKETS_DROPPED_CIDR("memberlist.packets.dropped", COUNTER, "reason", "cidr"),
  PACKETS_DROPPED_OVERSIZE("memberlist.packets.dropped", COUNTER, "reason", "oversize"),
  PACKETS_DROPPED_BUSY("memberlist.packets.dropped", COUNTER, "reason", "busy"),
  MESSAGES_SENT_PROBE("memberlist.messages.sent", COUNTER, "kind", "probe"),
  MESSAGES_SENT_GOSSIP("memberlist.messages.sent", COUNTER, "kind", "gossip"),
  MESSAGES_SENT_EXCHANGE("memberlist.messages.sent", COUNTER, "kind", "exchange"),
  MESSAGES_SENT_APPLICATION("memberlist.messages.sent", COUNTER, "kind", "application"),
  STREAMS_REFUSED_LABEL("memberlist.streams.refused", COUNTER, "reason", "label"),
  STREAMS_REFUSED_DECRYPT("memberlist.streams.refused", COUNTER, "reason", "decrypt"),
  STREAMS_REFUSED_DECODE("memberlist.streams.refused", COUNTER, "reason", "decode"),
  STREAMS_REFUSED_UNSUPPORTED("memberlist.streams.refused", COUNTER, "reason", "unsupported"),
  STREAMS_REFUSED_LIMIT("memberlist.streams.refused", COUNTER, "reason", "limit"),
  STREAMS_REFUSED_BUSY("memberlist.streams.refused", COUNTER, "reason", "busy"),
  STREAMS_REFUSED_TIMEOUT("memberlist.streams.refused", COUNTER, "reason", "timeout"),
  MEMBERS_STREAM_ONLY("memberlist.members.stream.only", GAUGE),
  BROADCASTS_DROPPED("memberlist.broadcasts.dropped", COUNTER),
  HOOKS_SLOW("memberlist.hooks.slow", COUNTER),
  EVENTS_PENDING("memberlist.events.pending", GAUGE),
  EVENTS_DROPPED("memberlist.events.dropped", COUNTER),
  MEMBERS_UNWATCHED_UNSUPPORTED("memberlist.members.unwatched", GAUGE, "reason", "unsupported"),
  MEMBERS_UNWATCHED_UNREACHABLE("memberlist.members.unwatched", GAUGE, "reason", "unreachable"),
  MEMBERS_UNWATCHED_PROXIED("memberlist.members.unwatched", GAUGE, "reason", "proxied"),
  REJOIN_REJECTIONS("memberlist.rejoin.rejections", COUNTER),
  CHANNEL_SENT("memberlist.channel.sent", COUNTER),
  CHANNEL_RECEIVED("memberlist.channel.received", COUNTER),
  CHANNEL_BACKLOG("memberlist.channel.backlog", GAUGE, "bytes", null, null, null),
  CHANNEL_BUSY("memberlist.channel.busy", COUNTER),
  CHANNEL_DROPPED_FULL("memberlist.channel.dropped", COUNTER, "reason", "full"),
  CHANNEL_DROPPED_EXPIRED("memberlist.channel.dropped", COUNTER, "reason", "expired"),
  CHANNEL_DROPPED_STOPPED("memberlist.channel.dropped", COUNTER, "reason", "stopped"),
  CHANNEL_GAPS_DROPPED("memberlist.channel.gaps", COUNTER, "cause", "dropped"),
  CHANNEL_GAPS_SENDER_FAILED("memberlist.channel.gaps", COUNTER, "cause", "sender_failed"),
  CHANNEL_GAPS_NOT_OPEN("memberlist.channel.gaps", COUNTER, "cause", "not_open"),
  CHANNEL_GAPS_RESTARTED("memberlist.channel.gaps", COUNTER, "cause", "restarted"),
  CHANNEL_FORGOTTEN("memberlist.channel.forgotten", COUNTER),
  CHANNEL_POSTPONED_PACKET("memberlist.channel.postponed", COUNTER, "repair", "packet"),
  CHANNEL_POSTPONED_RELAY("memberlist.channel.postponed", COUNTER, "repair", "relay"),
  CHANNEL_POSTPONED_STREAM("memberlist.channel.postponed", COUNTER, "repair", "stream"),
  CHANNEL_CONNECTIONS_REUSED("memberlist.channel.connections", COUNTER, "outcome", "reused"),
  CHANNEL_CONNECTIONS_DECLINED("memberlist.channel.connections", COUNTER, "outcome", "declined");

  /** The type of a metric. */
  public enum Kind {
    /** A value that only increases. */
    COUNTER,
    /** Last value. */
    GAUGE,
    /** Individual values that form a distribution. */
    SAMPLE,
    /** Durations in nanoseconds. */
    TIMER
  }

  private final String meter;
  private final Kind kind;
  private final String unit;
  private final @Nullable String tag;
  private final @Nullable String tagValue;
  private final @Nullable String referenceName;

  /** Creates a metric that HashiCorp's memberlist has under the same name. */
  Metric(String meter, Kind kind, String unit) {
    this(meter, kind, unit, null, null, meter);
  }

  Metric(String meter, Kind kind) {
    this(meter, kind, "", null, null, null);
  }

  Metric(String meter, Kind kind, String tag, String tagValue) {
    this(meter, kind, "", tag, tagValue, null);
  }

  Metric(
      String meter,
      Kind kind,
      String unit,
      @Nullable String tag,
      @Nullable String tagValue,
      @Nullable String referenceName) {
    this.meter = meter;
    this.kind = kind;
    this.unit = unit;
    this.tag = tag;
    this.tagValue = tagValue;
    this.referenceName = referenceName;
  }

  /** Returns the name of the meter, lower case with dots. */
  public String meter() {
    return meter;
  }

  /** Returns the help text, which is the same for all metrics of one {@link #meter}. */
  public String description() {
    return switch (this) {
      case TCP_ACCEPT -> "TCP connections accepted";
      case TCP_CONNECT -> "TCP connections opened for state exchanges";
      case TCP_SENT -> "Bytes sent over TCP";
      case UDP_SENT -> "Bytes sent in packets";
      case UDP_RECEIVED -> "Bytes received in packets";
      case MSG_ALIVE -> "Alive messages that took effect";
      case MSG_SUSPECT -> "Suspect messages that took effect";
      case MSG_DEAD -> "Deaths and leaves that took effect";
      case DEGRADED_PROBE -> "Probes slowed by poor local health";
      case DEGRADED_TIMEOUT -> "Suspicions that expired with too few confirmations";
      case HEALTH_SCORE -> "Local health of this node, where 0 is best";
      case NODE_INSTANCES_ALIVE, NODE_INSTANCES_SUSPECT, NODE_INSTANCES_DEAD, NODE_INSTANCES_LEFT ->
          "Nodes in the member list, by state";
      case SIZE_LOCAL -> "Size of the last state sent in an exchange";
      case SIZE_REMOTE -> "Sizes of encrypted messages received over TCP";
      case QUEUE_BROADCASTS -> "Broadcasts waiting to be gossiped";
      case PROBE_NODE -> "Duration of probes, failed ones included";
      case GOSSIP -> "Duration of gossip rounds";
      case PUSH_PULL_NODE_SUCCESS, PUSH_PULL_NODE_FAILURE ->
          "Duration of state exchanges, by outcome";
      case PROBE_RTT -> "Round-trip times of answered probes";
      case MEMBERS -> "Alive and suspected members, including this node";
      case NODE_CHANGES_JOINED,
          NODE_CHANGES_LEFT,
          NODE_CHANGES_FAILED,
          NODE_CHANGES_UPDATED,
          NODE_CHANGES_SUSPECTED,
          NODE_CHANGES_RECOVERED ->
          "Changes of other members, by kind of change";
      case REJOIN_REJECTIONS -> "Times that a former member's address did not answer to its name";
      case CHANNEL_SENT -> "Messages sent on channels, each counted once";
      case CHANNEL_RECEIVED -> "Messages handed to the handlers of channels";
      case CHANNEL_FORGOTTEN ->
          "Absent members and ended senders of the last hour that this node no longer remembers for others";
      case CHANNEL_POSTPONED_PACKET, CHANNEL_POSTPONED_RELAY, CHANNEL_POSTPONED_STREAM ->
          "Repairs of channels that had to wait, because too many others were on trial";
      case CHANNEL_CONNECTIONS_REUSED, CHANNEL_CONNECTIONS_DECLINED ->
          "Batches of busy channels that reused a TCP connection, or for which keep-alive was declined";
      case CHANNEL_BUSY ->
          "Times that this node told a sender to wait, because a handler was behind";
      case CHANNEL_BACKLOG -> "Size of the channel messages that wait for confirmation";
      case CHANNEL_DROPPED_FULL, CHANNEL_DROPPED_EXPIRED, CHANNEL_DROPPED_STOPPED ->
          "Channel messages dropped before a member had them, counted for each member";
      case CHANNEL_GAPS_DROPPED,
          CHANNEL_GAPS_SENDER_FAILED,
          CHANNEL_GAPS_NOT_OPEN,
          CHANNEL_GAPS_RESTARTED ->
          "Times that a channel was told that it may have missed messages, by cause";
      case REFUTATIONS -> "Accusations that this node refuted";
      case JOINS_SUCCESS, JOINS_FAILURE -> "Attempts to join, by outcome";
      case PACKETS_DROPPED_LABEL,
          PACKETS_DROPPED_DECRYPT,
          PACKETS_DROPPED_CRC,
          PACKETS_DROPPED_DECODE,
          PACKETS_DROPPED_UNSUPPORTED,
          PACKETS_DROPPED_QUEUE_FULL,
          PACKETS_DROPPED_CIDR,
          PACKETS_DROPPED_OVERSIZE,
          PACKETS_DROPPED_BUSY ->
          "Packets dropped, by reason";
      case MESSAGES_SENT_PROBE,
          MESSAGES_SENT_GOSSIP,
          MESSAGES_SENT_EXCHANGE,
          MESSAGES_SENT_APPLICATION ->
          "Messages sent, by kind";
      case STREAMS_REFUSED_LABEL,
          STREAMS_REFUSED_DECRYPT,
          STREAMS_REFUSED_DECODE,
          STREAMS_REFUSED_UNSUPPORTED,
          STREAMS_REFUSED_LIMIT,
          STREAMS_REFUSED_BUSY,
          STREAMS_REFUSED_TIMEOUT ->
          "TCP connections refused, by reason";
      case MEMBERS_UNWATCHED_UNSUPPORTED,
          MEMBERS_UNWATCHED_UNREACHABLE,
          MEMBERS_UNWATCHED_PROXIED ->
          "Neighbours that this node does not watch for a crash at present";
      case MEMBERS_STREAM_ONLY -> "Members that answer over TCP only";
      case BROADCASTS_DROPPED -> "Broadcasts of the application dropped from a full queue";
      case HOOKS_SLOW -> "Delegate calls that blocked the protocol for more than 10 ms";
      case EVENTS_PENDING -> "Events waiting for listeners";
      case EVENTS_DROPPED -> "Events merged or dropped because the queue for listeners was full";
    };
  }

  /** Returns the type of this metric. */
  public Kind kind() {
    return kind;
  }

  /** Returns the unit, either {@code bytes} or an empty string. */
  public String unit() {
    return unit;
  }

  /** Returns the name of the tag, null if the metric has none. */
  public @Nullable String tag() {
    return tag;
  }

  /** Returns the value of the tag, null if the metric has none. */
  public @Nullable String tagValue() {
    return tagValue;
  }

  /** Returns the name in HashiCorp's memberlist, null if it has no such metric. */
  public @Nullable String referenceName() {
    return referenceName;
  }
}
