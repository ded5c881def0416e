package io.memberlist.cluster.ownership;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.cluster.ManagedOwnership;
import io.memberlist.cluster.ManagedOwnership.Status;
import io.memberlist.cluster.Owners;
import io.memberlist.cluster.Ownership;
import io.memberlist.cluster.OwnershipChange;
import io.memberlist.cluster.Shards;
import io.memberlist.test.VirtualCluster;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

class OwnershipTest {

  private final VirtualCluster cluster =
      VirtualCluster.of(1).nodes(3).configure((name, config) -> config.withImprovements()).joined();

  @AfterEach
  void close() {
    cluster.close();
  }

  private Memberlist node(int number) {
    return cluster.node(number).memberlist();
  }

  private ManagedOwnership ready(int number, String application) {
    var ownership = Ownership.builder(node(number), application).build();
    ownership.setReady(true);
    return ownership;
  }

  private void settle() {
    cluster.advance(ofSeconds(2));
  }

  private static List<String> names(Owners owners) {
    return owners.instances().stream().map(Node::name).toList();
  }

  @Test
  void onlyReadyInstancesOfTheSameApplicationCount() {
    var first = ready(1, "shop");
    var unready = Ownership.builder(node(2), "shop").build();
    ready(3, "billing");
    settle();

    assertThat(Tenants.KEYS).allMatch(first::isMine).noneMatch(unready::isMine);
    assertThat(names(unready)).containsExactly("node-1");
    assertThat(unready.status()).isEqualTo(Status.NOT_READY);
  }

  @Test
  void theTextOfOwnersNamesTheInstances() {
    var shop = ready(1, "shop");
    ready(3, "billing");
    var billing = shop.of("billing");
    settle();

    assertThat(shop.toString()).contains(shop.status().name(), "node-1");
    assertThat(billing.toString()).startsWith("Owners[instances=[node-3 ");
  }

  @Test
  void aMemberCountsOnlyOnceItUsesOwnership() {
    var first = ready(1, "shop");
    settle();
    assertThat(Tenants.KEYS).allMatch(first::isMine);

    var second = ready(2, "Shop");
    cluster.advance(ofMillis(500));
    assertThat(Tenants.KEYS).anyMatch(key -> !first.isMine(key)).noneMatch(second::isMine);
    assertThat(second.status()).isEqualTo(Status.TAKING_OVER);

    settle();
    assertThat(Tenants.KEYS).allMatch(key -> first.isMine(key) != second.isMine(key));
  }

  @Test
  void anotherApplicationComputesTheSameOwnersAndFollowsThem() {
    var first = ready(1, "shop");
    var second = ready(2, "shop");
    settle();
    var shop = Ownership.builder(node(3), "gateway").build().of("SHOP");
    assertThat(shop.whenKnown()).isNotDone();

    cluster.advance(ofMillis(100));

    assertThat(shop.whenKnown()).isDone();
    for (var key : Tenants.KEYS) {
      var owner = shop.ownerOf(key);
      assertThat(owner.map(Node::name)).contains(first.isMine(key) ? "node-1" : "node-2");
      assertThat(Owners.ownerAmong(shop.instances(), key)).isEqualTo(owner);
    }
    assertThat(second.shards("outbox", 16).mine())
        .hasSize(8)
        .allMatch(i -> shop.shards("outbox", 16).ownerOf(i).orElseThrow().name().equals("node-2"));
    assertThat(shop.shards("outbox", 16).mine()).isEmpty();

    second.setReady(false);
    cluster.advance(ofMillis(100));
    assertThat(names(shop)).containsExactly("node-1");
  }

  @Test
  void aCallerThatAskedTooEarlyIsToldByAnInstanceThatWouldNotAskIt() {
    var shop = Ownership.builder(node(3), "gateway").build().of("shop");
    settle();

    Ownership.builder(node(1), "shop").candidates((name, member) -> false).build().setReady(true);
    settle();

    assertThat(names(shop)).containsExactly("node-1");
  }

  @Test
  void anInstanceOwnsNothingAsSoonAsItIsUnreadyClosedOrHasLeft() {
    var all = List.of(ready(1, "shop"), ready(2, "shop"), ready(3, "shop"));
    settle();
    assertThat(all).allMatch(each -> Tenants.KEYS.stream().anyMatch(each::isMine));

    all.get(0).setReady(false);
    assertThat(Tenants.KEYS).noneMatch(all.get(0)::isMine);
    all.get(1).close();
    assertThat(Tenants.KEYS).noneMatch(all.get(1)::isMine);
    settle();
    assertThat(Tenants.KEYS).allMatch(all.get(2)::isMine);
    node(3).leave(ofSeconds(5));
    assertThat(Tenants.KEYS).noneMatch(all.get(2)::isMine);
  }

  /** Returns the first node, which runs the action once when its members are next looked at. */
  private Memberlist interruptedBy(AtomicReference<Runnable> action) {
    var node = node(1);
    return (Memberlist)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {Memberlist.class},
            (proxy, method, arguments) -> {
              var result = method.invoke(node, arguments);
              if (method.getName().equals("members") && action.get() != null) {
                action.getAndSet(null).run();
              }
              return result;
            });
  }

  @Test
  void aNodeThatFailsInTheMiddleOfADecisionStillTellsTheListenerOfTheLoss() {
    var action = new AtomicReference<Runnable>();
    var open = new HashSet<Integer>();
    var ownership =
        Ownership.builder(interruptedBy(action), "shop")
            .listener(change -> {
              open.removeAll(change.lost().getOrDefault("outbox", Set.of()));
              open.addAll(change.gained().getOrDefault("outbox", Set.of()));
            })
            .build();
    ownership.shards("outbox", 4);
    ownership.setReady(true);
    settle();
    assertThat(open).hasSize(4);

    action.set(cluster.node(1)::kill);
    node(3).leave(ofSeconds(5));
    settle();
    ownership.setReady(false);

    assertThat(action).hasNullValue();
    assertThat(open).isEmpty();
  }

  /** Another thread can close it at any moment. Here, its look at the members does. */
  @Test
  void closingInTheMiddleOfADecisionIsNotTakenForAPause() {
    var action = new AtomicReference<Runnable>();
    var ownership = Ownership.builder(interruptedBy(action), "shop").build();
    ownership.setReady(true);
    settle();
    assertThat(ownership.status()).isEqualTo(Status.OWNING);

    action.set(ownership::close);
    var warnings =
        warningsDuring(() -> {
          node(3).leave(ofSeconds(5));
          settle();
        });

    assertThat(action).hasNullValue();
    assertThat(warnings).isEmpty();
  }

  @Test
  void aRestartedNodeIsNotReadyUntilItSaysSoAgain() {
    var ownership = ready(1, "shop");
    settle();
    cluster.node(1).kill();
    assertThat(ownership.ownerOf("a")).isEmpty();
    assertThatIllegalStateException().isThrownBy(() -> ownership.setReady(true));

    node(1).start();
    settle();
    assertThat(ownership.isMine("a")).isFalse();

    ownership.setReady(true);
    settle();
    assertThat(ownership.isMine("a")).isTrue();
  }

  @Test
  void aListenerCanFollowTheShardsByWhatIsGainedAndLost() {
    var changes = new ArrayList<OwnershipChange>();
    var first = Ownership.builder(node(1), "shop").listener(changes::add).build();
    var outbox = first.shards("outbox", 16);
    first.setReady(true);
    var mine = new HashSet<Integer>();
    List<Runnable> steps =
        List.of(
            () -> {}, () -> ready(2, "shop"), cluster.node(2)::kill, () -> first.setReady(false));
    var sizes = new ArrayList<Integer>();

    for (var step : steps) {
      step.run();
      settle();
      for (var change : changes) {
        mine.removeAll(change.lost().getOrDefault("outbox", Set.of()));
        mine.addAll(change.gained().getOrDefault("outbox", Set.of()));
      }
      changes.clear();
      assertThat(mine).isEqualTo(outbox.mine());
      sizes.add(mine.size());
    }

    assertThat(sizes).containsExactly(16, 8, 16, 0);
    cluster.advance(ofSeconds(60));
    assertThat(changes).isEmpty();
  }

  @Test
  void theShardOfAKeyIsFrozen() {
    var outbox = ready(1, "shop").shards("outbox", 16);

    assertThat(List.of("", "a", "tenant-42", "東京"))
        .map(outbox::shardOf)
        .containsExactly(11, 8, 7, 14);
  }

  @Test
  void mistakesGetAClearError() {
    var ownership = ready(1, "shop");
    var outbox = ownership.shards("outbox", 16);

    assertThat(ownership.shards("outbox", 16)).isSameAs(outbox);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ownership.shards("outbox", 32))
        .withMessageContainingAll("outbox", "16", "32");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ownership.shards("inbox", 0))
        .withMessageContainingAll("inbox", "is 0", "at least 1");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> outbox.ownerOf(16))
        .withMessageContaining("0 to 15");
    assertThatNullPointerException()
        .isThrownBy(() -> ownership.isMine(null))
        .withMessageContaining("key is null");
    assertThatNullPointerException()
        .isThrownBy(() -> ownership.ownerOf(null))
        .withMessageContaining("key is null");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Ownership.builder(node(2), "shop").minMembers(0).build())
        .withMessageContaining("minMembers is 0");
  }

  private List<String> warningsDuring(Runnable steps) {
    var lines = new ListAppender<ILoggingEvent>();
    var log = (Logger) LoggerFactory.getLogger("io.memberlist.cluster.ownership");
    lines.start();
    log.addAppender(lines);
    steps.run();
    log.detachAppender(lines);
    return lines.list.stream()
        .filter(line -> line.getLevel().isGreaterOrEqual(Level.WARN))
        .map(ILoggingEvent::getFormattedMessage)
        .toList();
  }

  private void settleWithOneCountInUse(Shards one, Shards other) {
    for (int step = 0; step < 400; step++) {
      assertThat(one.mine().isEmpty() || other.mine().isEmpty()).isTrue();
      cluster.advance(ofMillis(10));
    }
  }

  @ParameterizedTest
  @CsvSource({"32, true", "32, false", "8, true", "8, false"})
  void anInstanceWithANewCountWaitsUntilTheOldOneIsOutOfUse(int count, boolean asksAfterItIsReady) {
    var old = ready(1, "shop");
    var before = old.shards("outbox", 16);
    settle();
    var next = ready(2, "shop");
    if (asksAfterItIsReady) {
      settle();
    }
    var after = next.shards("outbox", count);

    assertThat(warningsDuring(() -> settleWithOneCountInUse(before, after)))
        .singleElement()
        .asString()
        .contains(count + " on node-2 and of 16 on node-1", "node-2 waits");
    assertThat(before.mine()).hasSize(16);

    old.setReady(false);
    settleWithOneCountInUse(before, after);
    old.setReady(true);
    settleWithOneCountInUse(before, after);
    assertThat(after.mine()).hasSize(count);
  }

  @Test
  void ofTwoCountsThatStartTogetherOneIsUsed() {
    var lower = ready(1, "shop").shards("outbox", 16);
    var higher = ready(2, "shop").shards("outbox", 32);

    settleWithOneCountInUse(lower, higher);

    assertThat(lower.mine().size() + higher.mine().size()).isIn(16, 32);
  }

  @Test
  void tooFewInstancesAreNoWarningUnlessThatLasts() {
    Ownership.builder(node(1), "shop").minMembers(2).build().setReady(true);

    assertThat(warningsDuring(() -> cluster.advance(ofSeconds(20)))).isEmpty();
    assertThat(warningsDuring(() -> cluster.advance(ofSeconds(20))))
        .singleElement()
        .asString()
        .contains("min-members");
  }

  @Test
  void damagedMessagesDoNoHarm() {
    var ownership = ready(1, "shop");
    var channel = node(2).channel("memberlist.ownership", (sender, message) -> {});
    var random = new Random(1);
    var types = new byte[] {1, 2, 9, 0x70, 0x71, 0x72, 0x73, 0x7f};

    for (int i = 0; i < 500; i++) {
      var message = new byte[random.nextInt(24)];
      for (int at = 0; at < message.length; at++) {
        message[at] =
            at == 0 ? types[random.nextInt(types.length)] : (byte) (random.nextInt(4) - 1);
      }
      channel.send("node-1", message);
    }
    cluster.advance(ofSeconds(8));

    assertThat(Tenants.KEYS).allMatch(ownership::isMine);
    assertThat(cluster.node(1).failures()).isEmpty();
  }
}
