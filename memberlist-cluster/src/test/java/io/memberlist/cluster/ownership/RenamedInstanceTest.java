package io.memberlist.cluster.ownership;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.cluster.ManagedOwnership;
import io.memberlist.cluster.Ownership;
import io.memberlist.simulator.SimCluster;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An instance whose default name is taken gets another when it joins. */
class RenamedInstanceTest {

  @Test
  void itOwnsTheKeysOfItsNewName() {
    var cluster =
        SimCluster.of(1).nodes(2).config((number, config) -> config.nameUnlessTaken("host")).off();
    var nodes = cluster.nodes().stream().map(each -> each.memberlist(each.config())).toList();
    var owners = new ArrayList<ManagedOwnership>();
    for (var node : nodes) {
      owners.add(Ownership.builder(node, "shop").build());
      node.start();
    }

    var seed = nodes.get(0).localNode().addressText();
    nodes.get(1).join(List.of(seed));
    owners.forEach(each -> each.setReady(true));
    cluster.run(ofSeconds(10));

    assertThat(nodes.get(1).localNode().name()).startsWith("host-");
    assertThat(Tenants.KEYS)
        .allMatch(key -> owners.get(0).isMine(key) != owners.get(1).isMine(key));
  }
}
