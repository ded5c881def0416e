package io.memberlist.spring.internal.cache.shared;

import static io.memberlist.cluster.internal.eviction.Eviction.NO_DIGEST;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Month;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Equal fields give equal digests, and nothing else does. */
class DigestTest {

  record Pair(Object first, Object second) {}

  record Twin(Object first, Object second) {}

  /** Nothing but its fields tells one from another. */
  static class Entity {
    transient Object hidden;
    Entity owner;

    Entity(Object hidden) {
      this.hidden = hidden;
    }

    @Override
    public String toString() {
      throw new AssertionError("the application's code was run");
    }
  }

  static class Subclass extends Entity {
    Subclass(Object hidden) {
      super(hidden);
    }
  }

  private static Entity ring(int length) {
    var first = new Entity("link");
    var last = first;
    for (int i = 1; i < length; i++) {
      last.owner = new Entity("link");
      last = last.owner;
    }
    last.owner = first;
    return first;
  }

  /** Two owners with equal members, and then one of those members again. */
  private static Object chosen(int index) {
    var members = List.of(new Entity("member"), new Entity("member"));
    members.get(0).owner = new Entity("ann");
    members.get(1).owner = new Entity("bob");
    return new Pair(
        new HashSet<>(List.of(members.get(0).owner)), List.of(members, members.get(index)));
  }

  /** Returns new objects, of which no two are equal. */
  @SuppressWarnings("JavaUtilDate")
  private static List<Object> values() {
    return Arrays.asList(
        null,
        "",
        "1",
        "\ud800",
        "\ud801",
        '1',
        1,
        1L,
        (short) 1,
        1.0,
        1f,
        0.0,
        -0.0,
        true,
        false,
        new BigDecimal("1.0"),
        new BigDecimal("1.00"),
        new UUID(0, 1),
        Instant.EPOCH,
        Instant.ofEpochSecond(0, 1),
        LocalDate.EPOCH,
        new Date(0),
        new Timestamp(0),
        Timestamp.from(Instant.ofEpochSecond(0, 1)),
        DayOfWeek.MONDAY,
        DayOfWeek.FRIDAY,
        Month.MAY,
        new byte[] {1},
        new byte[] {2},
        new int[] {1},
        new Integer[] {1},
        new AtomicInteger(1),
        new AtomicInteger(2),
        new StringBuilder("1"),
        Optional.empty(),
        Optional.of(1),
        List.of(),
        Set.of(),
        Map.of(),
        List.of(1, 2),
        List.of(2, 1),
        Set.of(1, 2),
        List.of(List.of(1), 2),
        List.of(List.of(1, 2)),
        List.of("ab", "c"),
        List.of("a", "bc"),
        Map.of("a", 1, "b", 2),
        Map.of("a", 2, "b", 1),
        Collections.unmodifiableSet(new LinkedHashSet<>(List.of(3, 4))),
        Collections.unmodifiableSet(new LinkedHashSet<>(List.of(4, 3))),
        ordered("c", "d"),
        ordered("d", "c"),
        new Pair(1, null),
        new Pair(null, 1),
        new Twin(1, null),
        new Entity("admin"),
        new Entity("guest"),
        new Subclass("admin"),
        ring(1),
        ring(2),
        ring(1_900),
        chosen(0),
        chosen(1));
  }

  private static Map<String, Integer> ordered(String first, String second) {
    var map = new LinkedHashMap<String, Integer>();
    List.of(first, second).forEach(key -> map.put(key, 1));
    return Collections.unmodifiableMap(map);
  }

  private static List<Long> digests() {
    return values().stream().map(Digest::of).toList();
  }

  @Test
  void onlyEqualValuesHaveOneDigest() {
    assertThat(digests()).doesNotHaveDuplicates().doesNotContain(NO_DIGEST).isEqualTo(digests());
  }

  @Test
  void theClassOfACollectionAndAnOrderWithoutMeaningDoNotCount() {
    var keys = IntStream.range(0, 50).mapToObj(i -> "key-" + i).toList();
    var large = new HashMap<String, Integer>(1 << 12);
    keys.forEach(key -> large.put(key, 1));

    assertThat(Digest.of(new ArrayList<>(keys))).isEqualTo(Digest.of(List.copyOf(keys)));
    assertThat(Digest.of(large)).isEqualTo(Digest.of(Map.copyOf(large)));
    assertThat(
            Stream.of(1, 2)
                .map(_ -> new HashSet<>(keys.stream().map(Entity::new).toList()))
                .map(Digest::of)
                .distinct())
        .singleElement()
        .isNotEqualTo(NO_DIGEST);
  }

  @Test
  void objectsThatAllKnowEachOtherAreReadOnce() {
    var mesh = Stream.generate(ArrayList<Object>::new).limit(50).toList();
    mesh.forEach(each -> each.addAll(mesh));

    assertThat(Digest.of(mesh)).isNotEqualTo(NO_DIGEST);
  }

  @Test
  @SuppressWarnings({"serial", "DoubleBraceInitialization"})
  void whatIsTooLargeOrCannotBeReadHasNoDigest() throws Exception {
    Runnable lambda = () -> {};
    var parts =
        List.of(
            new byte[8 << 20],
            "x".repeat(8 << 20),
            new long[1 << 20],
            Collections.nCopies(1 << 30, 1),
            ring(100_000),
            new Object(),
            lambda,
            Thread.class.getMethod("run"),
            new ArrayList<>(List.of(1)) {});

    assertThat(parts.stream().map(part -> Digest.of(new Pair(1, part)))).containsOnly(NO_DIGEST);
  }

  /** Members compare their digests during an upgrade, so a change of them costs loads. */
  @Test
  void aDigestIsTheStartOfASha256() {
    assertThat(Digest.of(null)).isEqualTo(0xdf3f619804a92fdbL); // of four bytes 0
  }
}
