package io.memberlist.test;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.memberlist.Config;
import io.memberlist.Delegate;
import io.memberlist.NoSeedReachableException;
import io.memberlist.Node;
import io.memberlist.VetoException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A node that has the cluster's key and seed, but is not let in. */
class RefusedJoinerTest {

  private static final byte[] KEY = new byte[16];

  enum Refuser {
    ALLOW_LIST,
    ALIVE_DELEGATE,
    MERGE_DELEGATE
  }

  private final List<Byte> mergedStates = new ArrayList<>();

  @ParameterizedTest
  @EnumSource
  void itLearnsNothingAndHasNoEffect(Refuser refuser) {
    var cluster = VirtualCluster.of(3).nodes(1).joined();
    var outsider = cluster.add(config("outsider", 9).build()).memberlist();
    outsider.start();
    var insider = cluster.add(config("insider", 1).build()).memberlist();
    insider.start();
    var config = config("seed", 1);
    switch (refuser) {
      // The simulation hands out consecutive addresses, and the seed gets the next one.
      case ALLOW_LIST ->
          config.cidrsAllowed(
              List.of(network(insider.localNode(), 0), network(insider.localNode(), 1)));
      case ALIVE_DELEGATE -> config.alive(RefusedJoinerTest::check);
      case MERGE_DELEGATE -> config.merge(peers -> peers.forEach(RefusedJoinerTest::check));
    }
    var seed = cluster.add(config.build()).memberlist();
    seed.start();
    insider.join(List.of("seed"));

    assertThatThrownBy(() -> outsider.join(List.of("seed")))
        .isInstanceOf(NoSeedReachableException.class)
        .hasMessageContaining(refuser == Refuser.ALLOW_LIST ? "cidrs-allowed" : "vetoed by")
        .hasMessageNotContaining("private reason");
    cluster.advance(ofMinutes(2));

    assertThat(outsider.allNodes()).extracting(Node::name).containsExactly("outsider");
    assertThat(seed.allNodes()).extracting(Node::name).containsOnly("seed", "insider");
    assertThat(mergedStates).containsOnly((byte) 1);
  }

  private static void check(Node peer) {
    if (peer.name().equals("outsider")) {
      throw new VetoException("private reason");
    }
  }

  private static String network(Node node, int offset) {
    var ip = node.address().getAddress().getAddress();
    return "%s.%s.%s.%s/32"
        .formatted(ip[0] & 255, ip[1] & 255, ip[2] & 255, (ip[3] & 255) + offset);
  }

  /** A node's user state is its group, and each merge notes the higher of the two groups. */
  private Config.Builder config(String name, int group) {
    var delegate =
        new Delegate() {
          @Override
          public byte[] localState(boolean join) {
            return new byte[] {(byte) group};
          }

          @Override
          public void mergeRemoteState(byte[] state, boolean join) {
            mergedStates.add((byte) Math.max(group, state[0]));
          }
        };
    return Config.lan().name(name).secretKey(KEY).delegate(delegate);
  }
}
