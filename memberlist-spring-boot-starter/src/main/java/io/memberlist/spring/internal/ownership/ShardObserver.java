package io.memberlist.spring.internal.ownership;

import io.memberlist.cluster.Shards;
import java.util.List;

/**
 * Is told when shards may have moved. Unlike a listener of {@code OwnershipChangedEvent}, it does
 * not make this instance own keys.
 */
@FunctionalInterface
interface ShardObserver {

  /** Receives all shards that the application has asked for. */
  void changed(List<Shards> shards);
}
