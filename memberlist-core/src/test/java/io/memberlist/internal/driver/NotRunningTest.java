package io.memberlist.internal.driver;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("sockets")
class NotRunningTest {

  @RegisterExtension final Nodes nodes = new Nodes();

  @Test
  void onlyBeforeItsFirstStartANodeSaysWhenItStartsAndWhatToUseInstead() {
    var node = nodes.add(Nodes.config("a").build());

    assertThatIllegalStateException()
        .isThrownBy(node::localNode)
        .withMessageContainingAll(
            "node \"a\" is not running", "start()", "config().name()", "MemberlistStartedEvent")
        .withMessageContainingAll("without memberlist.name", "renamed");

    node.start();
    node.shutdown();
    assertThatIllegalStateException()
        .isThrownBy(node::localNode)
        .withMessage("node \"a\" is not running");
  }
}
