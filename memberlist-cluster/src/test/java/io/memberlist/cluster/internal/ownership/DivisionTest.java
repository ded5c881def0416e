package io.memberlist.cluster.internal.ownership;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DivisionTest {

  private static List<String> names(String format, int count) {
    return IntStream.rangeClosed(1, count).mapToObj(format::formatted).sorted().toList();
  }

  private static String owner(Division division, String key) {
    return division.names().get(division.ownerOf(Hash.ofKey(key)));
  }

  private static List<String> owners(List<String> names, ShardSet set) {
    var division = new Division(names);
    return IntStream.range(0, set.count())
        .mapToObj(shard -> names.get(division.ownerOf(set, shard)))
        .toList();
  }

  /** Versions that disagree give a key two owners during an upgrade: never change these rows. */
  @ParameterizedTest
  @CsvSource({
    "'', f52a15e9a9b5e89b, node-4",
    "a, 02c0bdbf481420f8, node-3",
    "tenant-42, 5d8d50c585b0dfd7, node-1",
    "node-1, 13950d4ef307e655, node-3",
    "3f2504e0-4f89-11d3-9a0c-0305e82c3301, 0b617c41ed685c08, node-1",
    "Zoë, 6524721fa574b64a, node-4",
    "東京, edabb2dbf4d51d5e, node-4",
    "😀, d3400ab804e9f085, node-5"
  })
  void theHashIsFrozen(String key, String hash, String owner) {
    assertThat(Hash.ofKey(key)).isEqualTo(Long.parseUnsignedLong(hash, 16));
    assertThat(owner(new Division(names("node-%d", 5)), key)).isEqualTo(owner);
  }

  @Test
  void theDivisionOfShardsIsFrozen() {
    var division = new Division(names("node-%d", 5));
    var outbox = new ShardSet("outbox", 16);

    assertThat(IntStream.range(0, 16).map(shard -> division.ownerOf(outbox, shard)))
        .containsExactly(2, 3, 1, 2, 4, 1, 0, 3, 4, 2, 0, 1, 3, 1, 4, 0);
  }

  @ParameterizedTest
  @CsvSource({"node-%d, tenant-", "orders-7d9f8b6c5-%05x, ''"})
  void theBusiestOfAHundredHasAtMostFivePercentMoreThanTheMean(String name, String prefix) {
    var division = new Division(names(name, 100));
    var loads = new int[100];

    for (int key = 0; key < 1_000_000; key++) {
      loads[division.ownerOf(Hash.ofKey(prefix + key))]++;
    }

    assertThat(Arrays.stream(loads).max().orElseThrow()).isLessThanOrEqualTo(10_500);
  }

  @Test
  void onlyTheKeysOfTheInstanceThatComesOrGoesMove() {
    var all = new Division(names("node-%d", 10));
    var fewer = new Division(all.names().stream().filter(n -> !n.equals("node-4")).toList());

    assertThat(IntStream.range(0, 10_000).mapToObj(key -> "tenant-" + key))
        .filteredOn(key -> !owner(all, key).equals(owner(fewer, key)))
        .hasSizeBetween(900, 1100)
        .allMatch(key -> owner(all, key).equals("node-4"));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 7, 16, 30, 101, 256})
  void shardsDifferByAtMostOne(int count) {
    for (int size = 1; size <= 40; size++) {
      var names = names("node-%d", size);
      var owners = owners(names, new ShardSet("outbox", count));

      var loads =
          names.stream()
              .mapToLong(name -> owners.stream().filter(name::equals).count())
              .summaryStatistics();

      assertThat(loads.getMax() - loads.getMin()).as("%s instances", size).isLessThanOrEqualTo(1);
    }
  }

  @Test
  void fewMoreShardsMoveThanMust() {
    long moved = 0;
    long needed = 0;
    for (int trial = 0; trial < 100; trial++) {
      var set = new ShardSet("set-" + trial, 64);
      var names = new ArrayList<>(names("node-%d", 8));
      var before = owners(names, set);
      var gone = names.remove(trial % 8);
      var after = owners(names, set);
      moved += IntStream.range(0, 64).filter(i -> !before.get(i).equals(after.get(i))).count();
      needed += before.stream().filter(gone::equals).count();
    }

    assertThat(moved).isBetween(needed, needed * 3 / 2);
  }
}
