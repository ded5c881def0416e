package io.memberlist.cluster.keys;

import io.memberlist.Config;
import io.memberlist.Keyring;
import io.memberlist.Node;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.campaign.Instance;
import io.memberlist.simulator.campaign.Scenario;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Members that take part in rotations, and whose keyring files outlive their processes. */
class Fleet implements Scenario {

  static final byte[] OLD = key(1);
  static final byte[] NEW = key(2);
  static final byte[] THIRD = key(3);

  final SimCluster cluster;
  final Map<Instance, KeyRotation> processes = new LinkedHashMap<>();
  final Map<String, List<byte[]>> files = new HashMap<>();
  final Set<String> readOnly = new HashSet<>();
  private final boolean withFiles;
  private List<Object> checked = List.of();

  Fleet(SimCluster cluster, boolean withFiles) {
    this.cluster = cluster;
    this.withFiles = withFiles;
  }

  private static byte[] key(int filler) {
    var key = new byte[16];
    Arrays.fill(key, (byte) filler);
    return key;
  }

  static Keyring ring(Instance instance) {
    return instance.memberlist().keyring().orElseThrow();
  }

  @Override
  public void configure(Instance instance, Config.Builder config) {
    var keys = files.getOrDefault(instance.name(), List.of(OLD));
    config.keyring(Keyring.of(keys, keys.get(0)));
  }

  @Override
  public void launch(Instance instance) {
    KeyringStore file =
        keys -> {
          if (readOnly.contains(instance.name())) {
            throw new IOException("the disk is full");
          }
          files.put(instance.name(), keys.keys());
        };
    processes.put(instance, KeyRotation.open(instance.memberlist(), withFiles ? file : null));
  }

  @Override
  public void exited(Instance instance) {
    processes.remove(instance);
  }

  List<Instance> running() {
    return processes.keySet().stream().filter(Instance::running).toList();
  }

  /** A node that has left, or has not joined yet, is no member, and the promise leaves it out. */
  boolean canBeCalled(Instance instance) {
    var node = instance.memberlist();
    var known = Stream.concat(node.members().stream(), node.missing().stream());
    return !instance.stalled() && known.map(Node::name).distinct().count() == cluster.size();
  }

  /** Fails unless all can read each other: the processes, and whatever would start from a file. */
  @Override
  public void check() {
    var now = new ArrayList<Object>(files.values());
    processes.keySet().forEach(each -> now.add(ring(each).snapshot()));
    if (now.equals(checked)) {
      return;
    }
    checked = now;
    var rings = new LinkedHashMap<String, List<byte[]>>();
    processes.keySet().forEach(each -> rings.put(each.toString(), ring(each).keys()));
    files.forEach((name, keys) -> rings.put("the file of " + name, keys));
    rings.forEach((sender, sent) ->
        rings.forEach((receiver, held) -> {
          if (held.stream().noneMatch(key -> Arrays.equals(key, sent.get(0)))) {
            throw cluster.failure(receiver + " cannot read " + sender);
          }
        }));
  }
}
