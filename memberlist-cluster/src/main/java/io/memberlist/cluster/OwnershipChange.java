package io.memberlist.cluster;

import io.memberlist.Node;
import java.io.Serializable;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Says that keys may have moved. Keys cannot be listed, so a listener asks {@link Ownership#isMine}
 * about those that it cares for. One change may stand for several.
 *
 * @param instances the instances among which the keys are now divided
 * @param gained the shards that this instance has taken over since the previous change, by name
 * @param lost the shards that it has given up since then, by name
 */
public record OwnershipChange(
    List<Node> instances, Map<String, Set<Integer>> gained, Map<String, Set<Integer>> lost)
    implements Serializable {

  /** Creates a change with copies of the list and the maps. */
  public OwnershipChange {
    instances = List.copyOf(instances);
    gained = Map.copyOf(gained);
    lost = Map.copyOf(lost);
  }
}
