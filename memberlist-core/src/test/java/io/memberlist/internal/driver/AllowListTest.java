package io.memberlist.internal.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.memberlist.Memberlist;
import io.memberlist.internal.net.LoopbackAddresses;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("sockets")
class AllowListTest {

  @RegisterExtension final Nodes nodes = new Nodes();

  @Test
  void nodesOfTwoNetworksWithinOneAllowedOneJoin() {
    var second = LoopbackAddresses.assume("127.0.1.1");
    var a = nodes.start("a", c -> c.cidrsAllowed(List.of("127.0.0.0/8")));
    var b = nodes.start("b", c -> c.bindAddr(second).cidrsAllowed(List.of("127.0.0.0/8")));

    b.join(List.of(Nodes.seed(a)));

    Nodes.members(a, 2);
    assertThat(b.allNodes()).hasSize(2);
  }

  @Test
  void aNodeFromElsewhereIsListedByNobodyButItself() {
    var second = LoopbackAddresses.assume("127.0.1.1");
    var third = LoopbackAddresses.assume("127.0.2.1");
    var networks = List.of("127.0.0.0/24", "127.0.1.0/24");
    var a = nodes.start("a", c -> c.cidrsAllowed(networks));
    var b = nodes.start("b", c -> c.bindAddr(second).cidrsAllowed(networks));
    b.join(List.of(Nodes.seed(a)));
    Nodes.members(a, 2);

    Memberlist rogue =
        nodes.start("rogue", c -> c.bindAddr(third).cidrsAllowed(List.of("127.0.0.0/8")));

    assertThatThrownBy(() -> rogue.join(List.of(Nodes.seed(a), Nodes.seed(b))))
        .hasMessageContaining(Nodes.address(rogue) + " is outside the allowed networks");
    assertThat(rogue.numMembers()).isEqualTo(1);
    assertThat(a.allNodes()).hasSize(2);
    assertThat(b.allNodes()).hasSize(2);
  }
}
