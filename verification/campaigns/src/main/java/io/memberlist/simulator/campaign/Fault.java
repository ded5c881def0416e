package io.memberlist.simulator.campaign;

/** The kinds of fault of an {@link ApplicationCampaign}. Most last between 0.1 and 60 s. */
public enum Fault {
  /** All links lose up to 40 % of the packets, and delay, repeat and reorder the others. */
  BAD_NETWORK,
  /** Some links lose up to 90 % of the packets. */
  BAD_LINKS,
  /** The nodes are split into two groups. */
  PARTITION,
  /** One node is cut off from all others. */
  ISOLATION,
  /** Most nodes cannot send to one node, which can still send to them. */
  ONE_WAY,
  /** A firewall or a restarting proxy stands in front of a node. */
  MIDDLEBOX,
  /** A process stands still, timers included. */
  PAUSE,
  /** A process can neither send nor receive, while the protocol's timers keep firing. */
  BLOCK,
  /** A process is killed. Most are replaced, some at another address. */
  KILL,
  /** A machine vanishes without closing its connections. Most are replaced. */
  POWER_OFF,
  /** A process leaves and shuts down. Most are replaced. */
  STOP,
  /** One process after the other leaves, shuts down and is replaced, at a random pace. */
  ROLLING_RESTART,
  /** A process shuts its node down, and starts the same {@code Memberlist} again. */
  NODE_RESTART,
  /** In some runs, clocks start at arbitrary values, centuries apart, and drift by up to 0.1 %. */
  WRONG_CLOCKS
}
