package io.memberlist.simulator.behaviour;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Delegate;
import io.memberlist.Tags;
import io.memberlist.internal.core.MemberEvent;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.node.NodeObserver;
import io.memberlist.simulator.node.SimNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A member is back under its name and address before anybody has declared it dead. */
class UnnoticedRestartTest {

  private final SimCluster cluster = SimCluster.of(1).nodes(3).improved().off();
  private final SimNode member = cluster.node(2);
  private byte[] meta = new byte[0];

  private static byte[] life(String life) {
    return Tags.encode(life == null ? Map.of("zone", "a") : Map.of("boot.life", life));
  }

  private void startWith(byte[] first) {
    meta = first;
    var delegate =
        new Delegate() {
          @Override
          public byte[] nodeMeta(int limit) {
            return meta;
          }
        };
    member.reconfigure(config -> config.delegate(delegate));
    cluster.startAll();
    cluster.nodes().forEach(node -> node.join(cluster.node(0)));
    cluster.awaitConverged(ofMinutes(1));
    cluster.run(ofSeconds(10));
  }

  private void restartWith(byte[] next) {
    member.powerOff();
    meta = next;
    member.start();
    member.join(cluster.node(0));
    cluster.run(ofSeconds(10));
  }

  private List<String> heardBy(SimNode observer) {
    var heard = new ArrayList<String>();
    cluster.observe(
        new NodeObserver() {
          @Override
          public void event(long now, SimNode node, MemberEvent event) {
            if (node.equals(observer)
                && event instanceof MemberEvent.Change change
                && change.node().name().equals(member.name())) {
              var life = change.node().tags().get("boot.life");
              heard.add(change.kind() + " " + change.node().state() + " " + life);
            }
          }
        });
    return heard;
  }

  @Test
  void everyObserverHearsTheFailureOfTheOldLifeAndTheJoinOfTheNew() {
    startWith(life("one"));
    var heard = List.of(heardBy(cluster.node(0)), heardBy(cluster.node(1)));

    restartWith(life("two"));

    assertThat(heard).containsOnly(List.of("LEAVE DEAD one", "JOIN ALIVE two"));
  }

  @ParameterizedTest
  @CsvSource({"one,", ",two"})
  void aRestartToOrFromAMemberWithoutTheTagIsAnUpdate(String before, String after) {
    startWith(life(before));
    var heard = heardBy(cluster.node(1));

    restartWith(life(after));

    assertThat(heard).containsExactly("UPDATE ALIVE " + after);
  }

  @Test
  void metadataThatOnlyBeginsLikeTagsIsAnUpdate() {
    startWith(life("one"));
    var heard = heardBy(cluster.node(1));

    restartWith(new byte[] {(byte) 0xff, 1, 2});

    assertThat(heard).containsExactly("UPDATE ALIVE null");
  }

  @Test
  void otherTagsChangeWithinALife() {
    startWith(life("one"));
    var heard = heardBy(cluster.node(1));

    meta = Tags.encode(Map.of("boot.life", "one", "boot.since", "2"));
    member.updateNode();
    cluster.run(ofSeconds(10));

    assertThat(heard).containsExactly("UPDATE ALIVE one");
  }

  @Test
  void aNodeThatHasLeftTakesNoRestartForAFailure() {
    startWith(life("one"));
    var observer = cluster.node(1);
    cluster.runUntil(observer.leave()::done, ofSeconds(10));
    cluster.run(ofSeconds(1));
    var heard = heardBy(observer);

    restartWith(life("two"));
    observer.sync(cluster.node(0));
    cluster.run(ofSeconds(1));

    assertThat(heard).containsExactly("LEAVE LEFT one", "JOIN ALIVE two");
  }
}
