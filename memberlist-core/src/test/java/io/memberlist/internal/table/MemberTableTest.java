package io.memberlist.internal.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.NodeState;
import io.memberlist.internal.table.MemberRecord.ProbeStats;
import io.memberlist.internal.wire.NodeAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MemberTableTest {

  private static final long SECOND = 1_000_000_000;
  private static final long NOW = 1_000 * SECOND;

  private final MemberTable table = new MemberTable(new Random(7));

  private static NodeInfo info(String name, int port) {
    return new NodeInfo(name, new NodeAddress(new byte[] {10, 0, 0, 1}, port), null, new byte[0]);
  }

  private MemberRecord add(String name, NodeState state, long ageSeconds) {
    var record = table.add(info(name, 1000 + table.size()), NOW);
    table.setState(record, state, NOW - ageSeconds * SECOND);
    return record;
  }

  private List<String> names() {
    return names(table.records());
  }

  private static List<String> names(List<MemberRecord> records) {
    return records.stream().map(MemberRecord::name).toList();
  }

  @Test
  void newRecordIsDeadWithIncarnationZeroSinceLongAgo() {
    var record = table.add(info("a", 1), NOW);

    assertThat(table.find("a")).isSameAs(record);
    assertThat(record.state).isEqualTo(NodeState.DEAD);
    assertThat(record.incarnation).isZero();
    assertThat(NOW - record.stateChangedAt).isGreaterThan(365L * 24 * 3600 * SECOND);
    assertThat(table.find("b")).isNull();
  }

  @Test
  void newRecordsGetRandomPositions() {
    for (int i = 0; i < 100; i++) {
      table.add(info("n" + i, i), NOW);
    }

    var inOrderOfArrival = IntStream.range(0, 100).mapToObj(i -> "n" + i).toList();
    assertThat(names())
        .containsExactlyInAnyOrderElementsOf(inOrderOfArrival)
        .isNotEqualTo(inOrderOfArrival);
  }

  @Test
  void randomOperationsAgreeWithASimpleModel() {
    var random = new Random(42);
    Set<String> model = new HashSet<>();
    for (int step = 0; step < 20_000; step++) {
      String name = "node" + random.nextInt(300);
      var record = table.find(name);
      assertThat(record != null).isEqualTo(model.contains(name));
      if (record == null) {
        table.add(info(name, random.nextInt(50)), NOW);
        model.add(name);
      } else if (random.nextInt(3) == 0) {
        table.remove(List.of(record));
        model.remove(name);
      } else {
        table.setInfo(record, info(name, random.nextInt(50)));
        table.setState(record, NodeState.values()[random.nextInt(4)], NOW);
        table.setProbeStats(record, record.probeStats.withoutAck(random.nextBoolean()));
      }
      if (step % 500 == 0) {
        assertThat(names()).containsExactlyInAnyOrderElementsOf(model);
        checkCounts();
      }
    }
  }

  private void checkCounts() {
    for (var state : NodeState.values()) {
      assertThat(table.records()).filteredOn(r -> r.state == state).hasSize(table.count(state));
    }
    assertThat(table.records())
        .filteredOn(record -> record.probeStats.streamOnly())
        .hasSize(table.numStreamOnly());
    for (var record : table.records()) {
      var sender = table.senderAt(record.info.address());
      assertThat(sender).isNotNull();
      assertThat(sender.info.address()).isEqualTo(record.info.address());
      assertThat(sender.state).isLessThanOrEqualTo(record.state);
    }
  }

  /** A map that compares each with each takes minutes for that. */
  @Test
  void addressesThatWereChosenForTheirHashAreFoundAsFastAsOthers() {
    for (int i = 0; i < 20_000; i++) {
      var ip = new byte[] {(byte) (i >> 8), (byte) i, 0, 0};
      int port = 100_000_000 - 31 * Arrays.hashCode(ip);
      table.add(new NodeInfo("n" + i, new NodeAddress(ip, port), null, new byte[0]), NOW);
    }

    assertThat(table.records().stream().map(r -> r.info.address().hashCode()).distinct())
        .hasSize(1);
    assertThat(table.records()).allMatch(r -> table.senderAt(r.info.address()) == r);
  }

  @Test
  void versionGrowsWithEveryVisibleChange() {
    var record = table.add(info("a", 1), NOW);
    long before = table.version();

    table.find("a");
    table.random(1, unused -> true);
    table.setProbeStats(record, ProbeStats.NONE);
    assertThat(table.version()).isEqualTo(before);

    table.setProbeStats(record, new ProbeStats(5, NOW, 0, false));
    assertThat(table.version()).isGreaterThan(before);
  }

  @Test
  void deathOfAMemberEndsItsStreamOnlyMark() {
    var record = add("a", NodeState.ALIVE, 0);
    table.setProbeStats(record, ProbeStats.NONE.withoutAck(true));
    assertThat(table.numStreamOnly()).isEqualTo(1);

    table.setState(record, NodeState.DEAD, NOW);

    assertThat(table.numStreamOnly()).isZero();
  }

  @Test
  void otherMemberAtFindsOnlyMembersOfAnotherName() {
    var a = add("a", NodeState.ALIVE, 0);
    var address = a.info.address();
    assertThat(table.otherMemberAt(address, "a")).isNull();
    assertThat(table.otherMemberAt(address, "b")).isSameAs(a);

    table.add(new NodeInfo("b", address, null, new byte[0]), NOW);
    assertThat(table.otherMemberAt(address, "a")).as("b is dead").isNull();

    table.setInfo(a, info("a", 4711));
    assertThat(table.otherMemberAt(address, "b")).isNull();
    assertThat(table.otherMemberAt(info("a", 4711).address(), "b")).isSameAs(a);
  }

  @Test
  void shufflingKeepsAllRecords() {
    for (int i = 0; i < 8; i++) {
      add("n" + i, NodeState.ALIVE, 0);
    }
    var before = names();

    table.beginRound();

    assertThat(names()).containsExactlyInAnyOrderElementsOf(before).isNotEqualTo(before);
  }

  @Test
  void shufflingIsUniform() {
    for (int i = 0; i < 5; i++) {
      add("n" + i, NodeState.ALIVE, 0);
    }
    var members = List.copyOf(table.records());
    int[][] seen = new int[5][5];
    int rounds = 20_000;

    for (int round = 0; round < rounds; round++) {
      table.beginRound();
      for (int position = 0; position < 5; position++) {
        seen[members.indexOf(table.records().get(position))][position]++;
      }
    }

    double expected = rounds / 5.0;
    double chiSquare =
        Arrays.stream(seen)
            .flatMapToInt(Arrays::stream)
            .mapToDouble(n -> (n - expected) * (n - expected) / expected)
            .sum();
    assertThat(chiSquare).as("16 degrees of freedom, 0.1 %%").isLessThan(39.25);
  }

  @Test
  void randomMembersAreDistinctAndWanted() {
    NodeState[] cycle = {NodeState.ALIVE, NodeState.SUSPECT, NodeState.DEAD};
    for (int i = 0; i < 90; i++) {
      add("test" + i, cycle[i % 3], 0);
    }
    List<List<String>> draws = new ArrayList<>();

    for (int draw = 0; draw < 3; draw++) {
      draws.add(names(table.random(3, this::wantedAlive)));
    }

    assertThat(draws).doesNotHaveDuplicates();
    assertThat(draws)
        .allSatisfy(names ->
            assertThat(names)
                .hasSize(3)
                .doesNotHaveDuplicates()
                .doesNotContain("test0")
                .allMatch(name -> table.find(name).state == NodeState.ALIVE));
  }

  private boolean wantedAlive(MemberRecord member) {
    return member.state == NodeState.ALIVE && !member.name().equals("test0");
  }

  @Test
  void fewMembersAreAlwaysAllFound() {
    NodeState[] cycle = {NodeState.ALIVE, NodeState.SUSPECT, NodeState.DEAD};
    for (int i = 0; i < 8; i++) {
      add("test" + i, cycle[i % 3], 0);
    }

    for (int draw = 0; draw < 100; draw++) {
      assertThat(names(table.random(3, this::wantedAlive)))
          .containsExactlyInAnyOrder("test3", "test6");
    }
  }

  @Test
  void noneAreChosenOfNoneOrForNone() {
    assertThat(table.random(3, unused -> true)).isEmpty();
    add("a", NodeState.ALIVE, 0);
    assertThat(table.random(0, unused -> true)).isEmpty();
    assertThat(table.random(-1, unused -> true)).isEmpty();
  }

  @Test
  void probeNextSkipsAndRepeatsNoOtherMember() {
    for (int i = 0; i < 6; i++) {
      add("n" + i, NodeState.ALIVE, 0);
    }
    for (int moved = 0; moved < 6; moved++) {
      table.beginRound();
      var expected = new ArrayList<>(names());
      var member = table.records().get(moved);
      table.nextToProbe(unused -> true);
      table.nextToProbe(unused -> true);
      expected.remove(member.name());
      expected.add(moved < 2 ? 1 : 2, member.name());

      table.probeNext(member);

      assertThat(names()).isEqualTo(expected);
      assertThat(table.nextToProbe(unused -> true)).isSameAs(member);
      assertThat(table.nextToProbe(unused -> true).name())
          .isEqualTo(expected.get(moved < 2 ? 2 : 3));
    }
  }

  @Test
  void atTheEndOfARoundSomebodyCanBeProbedOnceMore() {
    var a = add("a", NodeState.ALIVE, 0);
    add("b", NodeState.ALIVE, 0);
    assertThat(table.nextToProbe(unused -> false)).isNull();

    table.probeNext(a);

    assertThat(table.nextToProbe(unused -> true)).isSameAs(a);
    assertThat(table.nextToProbe(unused -> true)).isNull();
  }
}
