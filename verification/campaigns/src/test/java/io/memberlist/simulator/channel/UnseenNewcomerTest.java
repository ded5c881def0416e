package io.memberlist.simulator.channel;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Memberlist;
import io.memberlist.channel.Channel;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.channel.Gap;
import io.memberlist.simulator.SimCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A member sends, leaves and shuts down cleanly, at about the time when another one joins. */
class UnseenNewcomerTest {

  private static final int SENDER = 0;
  private static final int SEED = 1;
  private static final int OTHER = 2;
  private static final int NEWCOMER = 3;

  private final List<List<String>> heard = new ArrayList<>();
  private final List<Channel> channels = new ArrayList<>();
  private SimCluster sim;
  private List<Memberlist> nodes;

  static LongStream seeds() {
    return LongStream.rangeClosed(1, 10);
  }

  private void startOldMembers(long seed) {
    sim = SimCluster.of(seed).nodes(4).improved().withoutHash().off();
    nodes = sim.nodes().stream().map(each -> each.memberlist(each.config())).toList();
    nodes.forEach(this::open);
    nodes.subList(0, NEWCOMER).forEach(Memberlist::start);
    sim.running().forEach(each -> each.join(sim.node(SEED)));
    sim.run(ofSeconds(15));
  }

  private void open(Memberlist node) {
    var calls = new ArrayList<String>();
    heard.add(calls);
    var handler =
        new ChannelHandler() {
          @Override
          public void received(String sender, byte[] message) {
            calls.add("message");
          }

          @Override
          public void missed(Gap gap) {
            calls.add("gap");
          }
        };
    channels.add(node.channel("prices", handler));
  }

  private void send() {
    channels.get(SENDER).send(new byte[] {7});
  }

  private void leave() {
    nodes.get(SENDER).leave(ofSeconds(5));
  }

  private void joinAndExpect(String... calls) {
    sim.node(NEWCOMER).join(sim.node(SEED));
    sim.run(ofSeconds(70));

    assertThat(heard.get(NEWCOMER)).containsExactly(calls);
    assertThat(heard.subList(SEED, NEWCOMER)).containsOnly(List.of("message"));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aNewcomerThatWasRunningIsToldOfTheMessagesThatItMissed(long seed) {
    startOldMembers(seed);
    leave();
    nodes.get(NEWCOMER).start();
    sim.run(ofMillis(20));
    send();
    nodes.get(SENDER).shutdown();
    sim.run(ofMillis(seed * 150));

    joinAndExpect("gap");
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void soIsOneThatJoinsBetweenTheLeaveAndTheShutdown(long seed) {
    startOldMembers(seed);
    nodes.get(NEWCOMER).start();
    send();
    leave();
    sim.node(NEWCOMER).join(sim.node(SEED));
    sim.run(ofMillis(seed * 100));
    nodes.get(SENDER).shutdown();
    sim.run(ofSeconds(70));

    assertThat(heard.get(NEWCOMER)).as("the message or a gap").hasSize(1);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void oneThatStartedAfterTheLastMessageHasMissedNothing(long seed) {
    startOldMembers(seed);
    leave();
    send();
    nodes.get(SENDER).shutdown();
    sim.run(ofMillis(seed * 100));
    nodes.get(NEWCOMER).start();

    joinAndExpect();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void oneThatTheSenderKnewIsNotToldOfMessagesForOthers(long seed) {
    startOldMembers(seed);
    leave();
    nodes.get(NEWCOMER).start();
    sim.node(NEWCOMER).join(sim.node(SEED));
    sim.run(ofSeconds(1));
    channels.get(SENDER).send(nodes.get(SEED).config().name(), new byte[] {7});
    nodes.get(SENDER).shutdown();
    sim.run(ofSeconds(70));

    assertThat(heard.get(SEED)).containsExactly("message");
    assertThat(heard.subList(OTHER, NEWCOMER + 1)).allMatch(List::isEmpty);
  }
}
