package io.memberlist.simulator.network;

/**
 * A rule on the gossip port between one endpoint and another. It applies to the packets that the
 * first one sends and to the streams that it dials. Streams dialled the other way pass, as the
 * replies do that a real rule lets through.
 */
public enum Firewall {
  /** Drops everything, so connections time out. */
  DROP,
  /** Drops packets and lets streams pass. */
  DROP_UDP,
  /** Drops packets and refuses new connections. An idle connection stays open. */
  REJECT,
  /** Refuses new connections and lets everything else pass. */
  REJECT_TCP,
  /** Like {@link #REJECT}, but also resets the connections that are open. */
  RESET;

  boolean dropsPackets() {
    return this != REJECT_TCP;
  }

  boolean refusesConnections() {
    return this == REJECT || this == REJECT_TCP || this == RESET;
  }

  boolean dropsStreamData() {
    return this == DROP || this == REJECT || this == RESET;
  }
}
