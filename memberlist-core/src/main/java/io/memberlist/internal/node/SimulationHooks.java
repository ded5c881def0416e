package io.memberlist.internal.node;

import io.memberlist.JoinResult;
import io.memberlist.broadcast.NamedBroadcast;
import io.memberlist.internal.core.MemberEvent;
import io.memberlist.internal.core.Protocol;
import io.memberlist.internal.table.NodeInfo;
import io.memberlist.internal.wire.MessageReader;

/**
 * The methods through which a simulation varies and observes a node, and shares memory between
 * thousands of them. Production uses the defaults.
 */
public interface SimulationHooks {

  /** Returns which parts of the protocol are enabled. */
  default Protocol.Options protocolOptions() {
    return Protocol.Options.DEFAULT;
  }

  /** Returns a reader that one receiving thread may use. */
  default MessageReader messageReader() {
    return new MessageReader();
  }

  /** Returns the argument, or an equal instance that other nodes of this process share. */
  default NodeInfo intern(NodeInfo info) {
    return info;
  }

  /** Returns the argument, or an equal instance that other nodes of this process share. */
  default NamedBroadcast intern(NamedBroadcast broadcast) {
    return broadcast;
  }

  /** Observes an event just before it is queued for the application. */
  default void onEvent(MemberEvent event) {}

  /** Observes a rejoin in which this node or its peer learned something new. */
  default void onRejoin(JoinResult result) {}
}
