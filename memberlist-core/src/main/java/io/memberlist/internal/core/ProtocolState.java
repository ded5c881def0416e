package io.memberlist.internal.core;

import io.memberlist.NodeState;
import io.memberlist.internal.table.MemberTable;
import io.memberlist.internal.table.MembershipView;
import io.memberlist.internal.table.NodeInfo;
import org.jspecify.annotations.Nullable;

/**
 * Gives a simulation live access to the protocol's state. It inspects thousands of tables after
 * every step, and cannot afford a {@link MembershipView} of each.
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

  /** Returns the number of records in any state. */
  public int size() {
    return table.size();
  }

  /** Returns the number of records in a state. */
  public int count(NodeState state) {
    return table.count(state);
  }

  /** Returns the number of Alive and Suspect records. */
  public int members() {
    return table.numMembers();
  }

  /**
   * Returns the record at an index below {@link #size()}. Indexes change when records are added,
   * removed or shuffled.
   */
  public NodeInfo info(int index) {
    return table.records().get(index).info();
  }

  /** Returns the state of the record at an index. */
  public NodeState state(int index) {
    return table.records().get(index).state();
  }

  /** Returns the unsigned incarnation of the record at an index. */
  public int incarnation(int index) {
    return table.records().get(index).incarnation();
  }

  /** Returns the state of a node, or null if it is unknown. */
  public @Nullable NodeState state(String name) {
    var record = table.find(name);
    return record == null ? null : record.state();
  }

  /** Returns what a node has announced, or null if it is unknown. */
  public @Nullable NodeInfo info(String name) {
    var record = table.find(name);
    return record == null ? null : record.info();
  }

  /** Returns the unsigned incarnation of a node, or 0 if it is unknown. */
  public int incarnation(String name) {
    var record = table.find(name);
    return record == null ? 0 : record.incarnation();
  }

  /** Whether this node has left. */
  public boolean hasLeft() {
    return context.left;
  }

  /** Returns the local health score, where 0 is healthy. */
  public int healthScore() {
    return context.health.value();
  }

  /** Returns the number of queued rumours. */
  public int queuedBroadcasts() {
    return broadcasts.numQueued();
  }

  /** Returns the number of running suspicions. */
  public int suspicions() {
    return membership.suspicions.size();
  }

  /** Returns the confirmations of a running suspicion, or -1 if there is none. */
  public int confirmations(String name) {
    var suspicion = membership.suspicions.get(name);
    return suspicion == null ? -1 : suspicion.confirmations();
  }

  /** Returns the number of timers that are set. */
  public int timers() {
    return context.timers.size();
  }

  /** Returns the number of awaited acks, each of which has a timer of its own. */
  public int awaitedAcks() {
    return context.acks.size();
  }
}
