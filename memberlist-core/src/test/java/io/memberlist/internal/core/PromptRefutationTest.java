package io.memberlist.internal.core;

import static io.memberlist.internal.core.MembershipFixture.alive;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.NodeState;
import io.memberlist.internal.wire.Ack;
import io.memberlist.internal.wire.Alive;
import io.memberlist.internal.wire.Dead;
import io.memberlist.internal.wire.Message;
import io.memberlist.internal.wire.Suspect;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PromptRefutationTest {

  /** Anything that changes nothing here. */
  private static final Message ANYTHING = new Ack(4711, null);

  private final ProtocolFixture node = node(true);

  private static ProtocolFixture node(boolean enabled) {
    return ProtocolFixture.quiet(c -> c.detection(set -> set.withPromptRefutation(enabled)))
        .knowing("b", "c");
  }

  /** What was sent to a node since the last call. */
  private List<Message> toldTo(String name) {
    var told =
        node.output.packets.stream()
            .filter(packet -> packet.to().equals(ProtocolFixture.addressOf(name)))
            .filter(packet -> packet.toName().equals(name))
            .flatMap(packet -> ProtocolFixture.messages(packet).stream())
            .toList();
    node.output.packets.clear();
    return told;
  }

  @Test
  void aSuspectThatSendsAnythingIsToldOfTheSuspicion() {
    node.hears(new Suspect(1, "b", "c"));
    assertThat(toldTo("b")).isEmpty();

    node.hearsFrom("b", ANYTHING);

    assertThat(toldTo("b")).containsExactly(new Suspect(1, "b", "me"));
    assertThat(node.state("b")).as("only its refutation counts").isEqualTo(NodeState.SUSPECT);
  }

  @Test
  void aDeadNodeThatSendsAnythingIsAccusedSoThatItRefutes() {
    node.hears(new Dead(1, "b", "c")).hearsFrom("b", ANYTHING);

    assertThat(toldTo("b"))
        .as("a Dead would be believed by another node that has the address now")
        .containsExactly(new Suspect(1, "b", "me"));
  }

  /** Q1: Go nodes that are bound to all addresses announce theirs in 16 bytes. */
  @Test
  void theFormInWhichAnAddressWasAnnouncedDoesNotMatter() {
    node.hears(new Alive(1, "d", ProtocolFixture.addressOf("d").mapped(), null, new byte[0]))
        .hears(new Suspect(1, "d", "c"))
        .hears(alive("b", 3));

    node.hearsFrom("d", ANYTHING).hearsFrom("d", new Dead(1, "b", "d"));

    assertThat(toldTo("d"))
        .usingRecursiveFieldByFieldElementComparator()
        .containsExactly(new Suspect(1, "d", "me"), alive("b", 3));
  }

  @Test
  void ofSeveralAtOneAddressTheOneThatWasThereLastIsMeant() {
    node.hears(new Dead(1, "b", "x"))
        .hears(new Alive(1, "new", ProtocolFixture.addressOf("b"), null, new byte[0]))
        .hears(new Suspect(1, "new", "x"))
        .hearsFrom("b", ANYTHING);

    assertThat(node.sent(Suspect.class)).containsExactly(new Suspect(1, "new", "me"));
  }

  @Test
  void itIsToldOnceInAProbeInterval() {
    node.hears(new Suspect(1, "b", "c"));

    node.hearsFrom("b", ANYTHING).hearsFrom("b", ANYTHING);
    assertThat(toldTo("b")).hasSize(1);

    node.pass(Duration.ofSeconds(1)).hearsFrom("b", ANYTHING);
    assertThat(toldTo("b")).hasSize(1);
  }

  /** As that of a Java process may be. */
  @Test
  void theClockMayBeNegative() {
    node.now = -Duration.ofDays(100).toNanos();

    itIsToldOnceInAProbeInterval();
  }

  @Test
  void aNodeThatRefutesIsNotToldAnyMore() {
    node.hears(new Suspect(1, "b", "c")).hearsFrom("b", alive("b", 2));

    assertThat(toldTo("b")).isEmpty();
  }

  @Test
  void aNodeThatLeftOrIsAliveOrUnknownIsToldNothing() {
    node.hears(new Dead(1, "b", "b")).hears(new Suspect(1, "c", "x"));

    node.hearsFrom("b", ANYTHING).hearsFrom("stranger", ANYTHING);
    assertThat(node.output.packets).isEmpty();

    node.hears(alive("c", 2)).hearsFrom("c", ANYTHING);
    assertThat(node.output.packets).isEmpty();
  }

  @Test
  void aNewNodeAtTheAddressOfADeadOneIsToldNothing() {
    node.hears(new Dead(1, "b", "c"))
        .hears(new Alive(1, "new", ProtocolFixture.addressOf("b"), null, new byte[0]));

    node.hearsFrom("b", ANYTHING);

    assertThat(node.output.packets).isEmpty();
  }

  @Test
  void aNodeThatAccusesOfWhatWasRefutedIsToldTheRefutation() {
    node.hears(alive("b", 3)).hearsFrom("c", new Suspect(2, "b", "c"));
    assertThat(toldTo("c")).usingRecursiveComparison().isEqualTo(List.of(alive("b", 3)));

    node.hearsFrom("c", new Dead(1, "b", "c"));
    assertThat(toldTo("c")).as("again in this interval").isEmpty();
  }

  @Test
  void theAccusedAnswersItsAccuserDirectly() {
    node.hearsFrom("c", new Suspect(1, "me", "c"));

    assertThat(toldTo("c"))
        .singleElement()
        .isInstanceOfSatisfying(
            Alive.class,
            answer -> {
              assertThat(answer.node()).isEqualTo("me");
              assertThat(answer.incarnation()).isEqualTo(2);
            });
  }

  @Test
  void anAccusationThatCountsIsNotContradicted() {
    node.hearsFrom("c", new Suspect(1, "b", "c"));

    assertThat(toldTo("c")).isEmpty();
  }

  /** Else a small packet with a forged source would be answered with a large one. */
  @Test
  void strangersAreToldNothing() {
    node.hears(alive("b", 3)).hearsFrom("stranger", new Suspect(2, "b", "c"));

    assertThat(node.output.packets).isEmpty();
  }

  @Test
  void forgedAccusationsCannotMakeItFloodAMember() {
    var names = IntStream.range(0, 3000).mapToObj(i -> "n" + i).toList();
    names.forEach(name -> node.hears(alive(name, 3)));

    for (int round = 0; round < 3; round++) {
      names.forEach(name -> node.hearsFrom("c", new Suspect(2, name, "c")));
    }

    assertThat(toldTo("c")).hasSize(1024);
  }

  /** The accusations against the node itself ruin its health score, as a partition does. */
  @ParameterizedTest
  @CsvSource({"true, 8", "false, 100"})
  void onlyAnOverloadedNodeSendsFewRefutations(boolean overloaded, int sent) {
    var names = IntStream.range(0, 100).mapToObj(i -> "n" + i).toList();
    names.forEach(name -> node.hears(alive(name, 3)));
    IntStream.range(1, 9).forEach(i -> node.hears(new Suspect(i, "me", "b")));
    node.pass(Duration.ofSeconds(1));
    node.hooks.overloadLateness = overloaded ? 1 : 0;

    names.forEach(name -> node.hearsFrom("c", new Suspect(2, name, "c")));

    assertThat(toldTo("c")).filteredOn(Alive.class::isInstance).hasSize(sent);
  }

  @Test
  void aNodeThatHasLeftTellsNobody() {
    node.hears(new Suspect(1, "b", "c"));
    node.protocol.leave(() -> {}, node.now);
    node.output.packets.clear();

    node.hearsFrom("b", ANYTHING).hearsFrom("b", new Suspect(1, "me", "b"));

    assertThat(toldTo("b")).isEmpty();
  }

  @Test
  void theReferenceTellsNobody() {
    var reference = node(false);

    reference.hears(new Dead(1, "b", "c")).hears(alive("c", 3));
    reference.hearsFrom("b", ANYTHING).hearsFrom("b", new Suspect(2, "c", "b"));

    assertThat(reference.output.packets).isEmpty();
  }
}
