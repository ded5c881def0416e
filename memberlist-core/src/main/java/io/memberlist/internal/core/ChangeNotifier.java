package io.memberlist.internal.core;

import io.memberlist.Config;
import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.internal.core.MemberEvent.Kind;
import io.memberlist.internal.log.LogEvent;
import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.internal.table.MemberRecord;
import io.memberlist.internal.table.MemberTable;
import io.memberlist.internal.table.NodeInfo;
import io.memberlist.internal.wire.Alive;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.metrics.Metric;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Turns changes of the member table into events, metrics and log lines. */
final class ChangeNotifier {

  static final String REMEDY =
      "give each node a unique name (memberlist.name in Spring Boot), or leave it unset";

  /** How long a newcomer may take to join again under another name. */
  private static final long RENAMING_NANOS = Duration.ofSeconds(5).toNanos();

  private final ProtocolContext context;
  private final MemberTable table;
  private final Output output;
  private String lastConflict = "";

  ChangeNotifier(ProtocolContext context) {
    this.context = context;
    this.table = context.table;
    this.output = context.output;
  }

  void joined(MemberRecord record) {
    if (!context.isLocal(record)) {
      var text = "Node " + record.name() + " joined at " + record.info().address();
      log(Level.INFO, text, record, "alive");
    }
    change(Kind.JOIN, Metric.NODE_CHANGES_JOINED, record);
  }

  void left(MemberRecord record) {
    boolean graceful = record.state() == NodeState.LEFT;
    // Nobody tells a node that has left of later leaves, so it mistakes them for failures.
    log(
        graceful || context.left ? Level.INFO : Level.WARN,
        context.isLocal(record)
            ? "This node has left"
            : "Node " + record.name() + (graceful ? " left" : " failed"),
        record,
        graceful ? "left" : "dead");
    output.gauge(Metric.MEMBERS_STREAM_ONLY, table.numStreamOnly());
    change(Kind.LEAVE, graceful ? Metric.NODE_CHANGES_LEFT : Metric.NODE_CHANGES_FAILED, record);
  }

  void updated(MemberRecord record) {
    change(Kind.UPDATE, Metric.NODE_CHANGES_UPDATED, record);
  }

  void suspected(MemberRecord record, String accuser) {
    change(Kind.SUSPECT, Metric.NODE_CHANGES_SUSPECTED, record, accuser);
  }

  void recovered(MemberRecord record) {
    change(Kind.RECOVER, Metric.NODE_CHANGES_RECOVERED, record);
  }

  /** Reports a removed record, as it last was. */
  void reaped(Node node) {
    updateGauges();
    output.event(new MemberEvent.Change(Kind.REAP, node, List.of()));
  }

  /** Reports that this node gives up a name that no peer has seen. */
  void renamed(MemberRecord record) {
    output.event(
        new MemberEvent.Change(Kind.LEAVE, record.toNode(context.hooks::instant), List.of()));
  }

  /** Reports that this node's name belongs to another node, which had it first. */
  void nameTaken(Alive owner, long now) {
    var text =
        "The name "
            + owner.node()
            + " is taken by "
            + owner.address()
            + ", so no member accepts this node: "
            + REMEDY;
    // a default name is replaced next; otherwise the caller of join gets an exception to report
    logConflict(owner, Config.keepsName(context.config) ? Level.INFO : Level.DEBUG, text);
    conflictEvent(context.localRecord, owner, now);
  }

  /** Reports a claim to the name of a known node. */
  void conflict(MemberRecord record, Alive claim, long now) {
    logConflict(claim, Level.WARN, describe(record, claim));
    conflictEvent(record, claim, now);
  }

  /**
   * Reports a claim by a node that is joining. Nodes that start together on one machine have the
   * same default name, and all but one take another. So the warning waits, and is left out if the
   * newcomer has been accepted by then. A name that this node was given is no default.
   */
  void claimOfNewcomer(MemberRecord record, Alive claim, long now) {
    if (context.isLocal(record) && Config.keepsName(context.config)) {
      conflict(record, claim, now);
      return;
    }
    var text =
        "%s is joining under the name %s, which is taken; it gets another if that is only its default"
            .formatted(claim.address(), claim.node());
    output.log(new LogEvent(Level.INFO, "state", text, "newcomer " + claim.node()));
    conflictEvent(record, claim, now);
    var warning = describe(record, claim);
    context.timers.schedule(
        now + RENAMING_NANOS,
        later -> {
          if (table.senderAt(claim.address()) == null) {
            logConflict(claim, Level.WARN, warning);
          }
        });
  }

  private static String describe(MemberRecord record, Alive claim) {
    NodeAddress known = record.info().address();
    return claim.address()
        + " claims the name "
        + claim.node()
        + (record.state() == NodeState.DEAD
            ? ", which is still reserved for " + known + ", a node that died"
            : ", which belongs to " + known + ": unless that node has just moved, " + REMEDY);
  }

  private void logConflict(Alive other, Level level, String text) {
    boolean repeated = text.equals(lastConflict);
    lastConflict = text;
    output.log(
        new LogEvent(repeated ? Level.DEBUG : level, "state", text, "conflict " + other.node())
            .with(Map.of("node", other.node(), "address", other.address().toString())));
  }

  private void conflictEvent(MemberRecord record, Alive other, long now) {
    Node claimant =
        new NodeInfo(other.node(), other.address(), other.meta(), new byte[0])
            .toNode(NodeState.ALIVE, other.incarnation(), context.hooks.instant(now), null);
    output.event(new MemberEvent.Conflict(record.toNode(context.hooks::instant), claimant));
  }

  private void change(Kind kind, Metric counter, MemberRecord record, String... accusers) {
    if (kind != Kind.UPDATE) {
      updateGauges();
    }
    if (!context.isLocal(record)) {
      output.count(counter, 1);
    }
    output.event(
        new MemberEvent.Change(kind, record.toNode(context.hooks::instant), List.of(accusers)));
  }

  private void updateGauges() {
    output.gauge(Metric.MEMBERS, table.numMembers());
    output.gauge(Metric.NODE_INSTANCES_ALIVE, table.count(NodeState.ALIVE));
    output.gauge(Metric.NODE_INSTANCES_SUSPECT, table.count(NodeState.SUSPECT));
    output.gauge(Metric.NODE_INSTANCES_DEAD, table.count(NodeState.DEAD));
    output.gauge(Metric.NODE_INSTANCES_LEFT, table.count(NodeState.LEFT));
  }

  /** Logs a change of a member's state. */
  private void log(Level level, String text, MemberRecord record, String state) {
    var address = record.info().address().toString();
    output.log(
        new LogEvent(level, "state", text)
            .with(Map.of("node", record.name(), "address", address, "state", state)));
  }

  /** Logs that this node, by one of its rules, has declared a member dead. */
  void verdict(String name, String rule, String text) {
    output.log(new LogEvent(Level.INFO, "state", text).with(Map.of("node", name, "rule", rule)));
  }

  /** Logs something that a peer caused. */
  void log(Level level, String text) {
    output.log(new LogEvent(level, "state", text));
  }
}
