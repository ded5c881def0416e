package io.memberlist.spring.internal.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Config;
import io.memberlist.spring.internal.node.Nodes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("sockets")
class NodeNamesTest {

  @Test
  void theUsualPortGivesTheHostName() {
    assertThat(NodeNames.defaultName("host", 7946)).isEqualTo("host");
  }

  @Test
  void anotherPortIsAppended() {
    assertThat(NodeNames.defaultName("host", 7947)).isEqualTo("host-7947");
  }

  @Test
  void anyFreePortGivesSomethingRandom() {
    var name = NodeNames.defaultName("host", 0);

    assertThat(name).matches("host-[0-9a-f]{8}");
    assertThat(NodeNames.defaultName("host", 0)).isNotEqualTo(name);
  }

  @Test
  void withoutAHostNameThereIsSomethingRandom() {
    assertThat(NodeNames.defaultName("", 7946)).matches("node-[0-9a-f]{8}");
  }

  @Test
  void theContextUsesTheNameThatTheSystemHasWithoutLookingItUp() {
    Nodes.runner()
        .withPropertyValues("memberlist.auto-startup=false", "memberlist.bind-port=7999")
        .run(context ->
            assertThat(context.getBean(Config.class).name())
                .isEqualTo(Config.lan().build().name() + "-7999"));
  }
}
