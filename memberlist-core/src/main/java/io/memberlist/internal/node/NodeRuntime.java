package io.memberlist.internal.node;

import io.memberlist.internal.codec.NonceSource;
import io.memberlist.internal.log.Logs;
import java.util.random.RandomGenerator;

/**
 * Everything that a {@link LocalNode} needs from its environment. Production implements it with
 * threads and sockets, and the simulator with virtual time and a virtual network.
 */
public interface NodeRuntime extends NodeScheduler, NodeNetwork, SimulationHooks {

  /** Returns a random generator that all of the node's threads may use. */
  RandomGenerator random();

  /** Returns the source of nonces for encryption. */
  NonceSource nonces();

  /** Returns the node's loggers. */
  Logs logs();
}
