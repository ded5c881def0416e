package io.memberlist.spring.internal.actuate;

import io.memberlist.Node;
import io.memberlist.cluster.ManagedOwnership;
import io.memberlist.cluster.ManagedOwnership.Status;
import io.memberlist.cluster.Shards;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * How the keys of the application are divided, as part of a {@link MemberlistDescriptor}.
 *
 * @param status {@code OWNING}, {@code TAKING_OVER}, {@code NO_MAJORITY} or {@code NOT_READY}
 * @param instances the names of the instances among which the keys are divided
 * @param shards the sets of shards that this instance uses, by name
 */
public record OwnershipDescriptor(
    String status, List<String> instances, Map<String, ShardOwners> shards) {

  /**
   * A named set of shards and their owners.
   *
   * @param count the number of shards
   * @param mine the shards that this instance owns now
   * @param owners the shards assigned to each instance, by instance name
   */
  public record ShardOwners(int count, List<Integer> mine, Map<String, List<Integer>> owners) {}

  static OwnershipDescriptor of(ManagedOwnership ownership) {
    var shards = new TreeMap<String, ShardOwners>();
    var status = ownership.status();
    ownership.allShards().forEach(each -> shards.put(each.name(), owners(each, status)));
    var instances = ownership.instances().stream().map(Node::name).toList();
    return new OwnershipDescriptor(status.name(), instances, shards);
  }

  private static ShardOwners owners(Shards shards, Status status) {
    var owners = new TreeMap<String, List<Integer>>();
    for (int shard = 0; shard < shards.count(); shard++) {
      var owner = shards.ownerOf(shard);
      if (owner.isPresent()) {
        owners.computeIfAbsent(owner.get().name(), name -> new ArrayList<>()).add(shard);
      }
    }
    // Check the status first: during startup, mine() would log that the application asks too early.
    List<Integer> mine = status == Status.OWNING ? List.copyOf(shards.mine()) : List.of();
    return new ShardOwners(shards.count(), mine, owners);
  }
}
