package io.memberlist.internal.core;

import io.memberlist.NodeState;
import io.memberlist.internal.table.MemberTable;
import io.memberlist.internal.table.MembershipView;
import io.memberlist.internal.table.NodeInfo;
import org.jspecify.annotations.Nullable;

/**
 * Reads what a core holds at the moment of each call; for simulations, which look at thousands of
 * tables after every step and cannot pay for a {@link MembershipView} each.
 */
public final class ProtocolState {

  private final ProtocolContext context;
  private final MemberTable table;
  private final Broadcasts broadcasts;
  private final Membership membership;

  ProtocolState(ProtocolContext context, Broadcasts broadcasts, Membership membership) {
    this.context = context;
    this.table = context.table;
    this.broadcasts = broadcasts;
    this.membership = membership;
  }

  /** Number of records. */
  public int size() {
    return table.size();
  }

  /** Number of records in a state. */
  public int count(NodeState state) {
    return table.count(state);
  }

  /** Number of Alive and Suspect records. */
  public int members() {
    return table.numMembers();
  }

  /**
   * Record at a place, 0 to {@link #size()}; places change when records are added, removed or
   * shuffled.
   */
  public NodeInfo info(int index) {
    return table.records().get(index).info();
  }

  /** State of the record at a place. */
  public NodeState state(int index) {
    return table.records().get(index).state();
  }

  /** Incarnation of the record at a place, u32. */
  public int incarnation(int index) {
    return table.records().get(index).incarnation();
  }

  /** State of a node; null if it is unknown. */
  public @Nullable NodeState state(String name) {
    var record = table.find(name);
    return record == null ? null : record.state();
  }

  /** What is known of a node; null if it is unknown. */
  public @Nullable NodeInfo info(String name) {
    var record = table.find(name);
    return record == null ? null : record.info();
  }

  /** Incarnation of a node, u32; 0 if it is unknown. */
  public int incarnation(String name) {
    var record = table.find(name);
    return record == null ? 0 : record.incarnation();
  }

  /** Whether the own node has left. */
  public boolean hasLeft() {
    return context.left;
  }

  /** Local health, 0 is healthy. */
  public int healthScore() {
    return context.health.value();
  }

  /** Number of rumours waiting. */
  public int queuedBroadcasts() {
    return broadcasts.numQueued();
  }

  /** Number of suspicions under way. */
  public int suspicions() {
    return membership.suspicions.size();
  }

  /** Number of confirmations of a suspicion under way; -1 if there is none. */
  public int confirmations(String name) {
    var suspicion = membership.suspicions.get(name);
    return suspicion == null ? -1 : suspicion.confirmations();
  }

  /** Number of deadlines set. */
  public int timers() {
    return context.timers.size();
  }

  /** Number of sequence numbers that somebody waits for, each with one deadline of its own. */
  public int awaitedAcks() {
    return context.acks.size();
  }
}
