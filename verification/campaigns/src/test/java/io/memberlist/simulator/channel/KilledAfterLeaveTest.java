package io.memberlist.simulator.channel;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.channel.Channel;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.channel.Gap;
import io.memberlist.simulator.SimCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A member that has never sent anything leaves, and sends while it finishes its work. */
class KilledAfterLeaveTest {

  private static final int SENDER = 0;
  private static final int SEED = 1;
  private static final int OTHER = 2;
  private static final int NEWCOMER = 3;

  private final List<List<String>> heard = new ArrayList<>();
  private final List<Channel> channels = new ArrayList<>();
  private boolean maySend = true;
  private SimCluster sim;
  private List<Memberlist> nodes;

  static LongStream seeds() {
    return LongStream.rangeClosed(1, 10);
  }

  private void startAndLeave(long seed) {
    sim = SimCluster.of(seed).nodes(4).improved().withoutHash().off();
    nodes = sim.nodes().stream().map(each -> each.memberlist(each.config())).toList();
    nodes.forEach(this::open);
    nodes.subList(0, NEWCOMER).forEach(Memberlist::start);
    sim.running().forEach(each -> each.join(sim.node(SEED)));
    sim.run(ofSeconds(15));
    nodes.get(SENDER).leave(ofSeconds(5));
    sim.run(ofMillis(seed * 130));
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

          @Override
          public boolean maySend(Node member) {
            return maySend;
          }
        };
    channels.add(node.channel("prices", handler));
  }

  private void joinNewcomer() {
    nodes.get(NEWCOMER).start();
    sim.node(NEWCOMER).join(sim.node(SEED));
  }

  private void sendAndDie() {
    channels.get(SENDER).send(new byte[] {7});
    sim.node(SENDER).powerOff();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void membersAreToldThatItsFirstMessageMayBeLost(long seed) {
    startAndLeave(seed);

    sendAndDie();
    sim.run(ofSeconds(5));

    assertThat(heard.get(SEED)).containsExactly("gap");
    assertThat(heard.get(OTHER)).containsExactly("gap");
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aMemberThatIsKnownNotToSendCausesNoGap(long seed) {
    maySend = false;
    startAndLeave(seed);

    sim.node(SENDER).powerOff();
    sim.run(ofSeconds(70));

    assertThat(heard).allMatch(List::isEmpty);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void soIsANewcomerOfWhichItHasNotHeard(long seed) {
    startAndLeave(seed);
    if (seed % 2 == 0) {
      sim.run(ofSeconds(200)); // By now it has stopped polling, and the others have forgotten it.
    }
    joinNewcomer();
    sim.run(ofMillis(5));

    sendAndDie();
    sim.run(ofSeconds(70));

    assertThat(heard.get(NEWCOMER)).containsExactly("gap");
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void soIsANewcomerThatHasOutlivedAllWitnesses(long seed) {
    startAndLeave(seed);
    joinNewcomer();
    sim.run(ofSeconds(2));
    for (var witness : nodes.subList(SEED, NEWCOMER)) {
      witness.leave(ofSeconds(5));
      witness.shutdown();
    }

    sendAndDie();
    sim.run(ofSeconds(70));

    assertThat(heard.get(NEWCOMER)).containsExactly("gap");
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aShutdownIsNoGapForMembersThatStayJoinOrLeave(long seed) {
    startAndLeave(seed);
    joinNewcomer();
    nodes.get(OTHER).leave(ofSeconds(5));
    sim.run(ofMillis(seed * 70));

    nodes.get(SENDER).shutdown();
    sim.run(ofSeconds(10));
    nodes.get(OTHER).shutdown();
    sim.run(ofSeconds(70));

    assertThat(heard).allMatch(List::isEmpty);
  }
}
