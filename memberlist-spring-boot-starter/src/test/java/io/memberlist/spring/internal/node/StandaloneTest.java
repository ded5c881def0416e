package io.memberlist.spring.internal.node;

import static io.memberlist.spring.internal.node.Nodes.address;
import static io.memberlist.spring.internal.node.Nodes.runner;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.SeedProvider;
import io.memberlist.spring.internal.node.join.JoinBoard;
import io.memberlist.spring.internal.node.join.Seeds;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code memberlist.standalone}, the one line for the tests of an application. */
@Tag("sockets")
class StandaloneTest {

  @RegisterExtension final Peers peers = new Peers();

  @Test
  void theNodeJoinsNobodyAndNeedsNoPortOfTheConfiguration() {
    var b = peers.start("b");
    runner()
        .withPropertyValues(
            "memberlist.standalone=true",
            "memberlist.bind-addr=192.0.2.1", // nobody's
            "memberlist.bind-port=" + b.localNode().address().getPort(),
            "memberlist.advertise-addr=192.0.2.1",
            "memberlist.cidrs-allowed=192.0.2.0/24",
            "memberlist.join.seeds=" + address(b),
            "memberlist.join.fail-fast=true")
        .withBean(SeedProvider.class, () -> () -> List.of(address(b)))
        .run(context -> {
          var node = context.getBean(Memberlist.class);
          assertThat(node.localNode().addressText()).startsWith("127.0.0.1:");
          assertThat(context.getBean(JoinBoard.class).status().attempts()).isZero();
          assertThat(context.getBean(Seeds.class).get()).isEmpty();
        });
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "secret-key=${UNSET_KEY}",
        "secret-key=${UNSET_KEY:}",
        "encryption.keys=${UNSET_KEY},${UNSET_OLD_KEY}",
        "encryption.keyring-file=only/in/production.json",
        "encryption.keyring-file=classpath:only-in-production.json",
        "encryption.keyring-file=${UNSET_FILE}",
        "encryption.keyring-file=${UNSET_FILE:}"
      })
  void aKeyThatExistsOnlyInProductionFailsOnlyOutsideOfTests(String key) {
    var application = runner().withPropertyValues("memberlist." + key);

    application
        .withPropertyValues("memberlist.standalone=true")
        .run(context ->
            assertThat(context.getBean(Memberlist.class).keyring().orElseThrow().size())
                .isPositive());
    application.run(context -> assertThat(context).hasFailed());
  }

  @Test
  void aMalformedKeyStillFailsTheStart() {
    runner()
        .withPropertyValues("memberlist.standalone=true", "memberlist.secret-key=short")
        .run(context -> assertThat(context).hasFailed());
  }
}
