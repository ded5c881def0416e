package io.memberlist.spring.internal.cache.shared;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.internal.cache.keys.KeyCodec;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cache.interceptor.SimpleKey;

/** What an instance remembers of misses and evictions is bounded, and errs towards a load. */
class KeyHistoryTest {

  private static final int MOST = UnansweredMisses.BUCKETS * UnansweredMisses.MOST_IN_BUCKET;

  private final AtomicLong now = new AtomicLong();
  private final KeyHistory.Memory memory = new KeyHistory.Memory();
  private final KeyHistory history = cache("prices");

  private KeyHistory cache(String name) {
    return new KeyHistory(name, memory, now::get, () -> false);
  }

  private void miss(Object key) {
    history.misses().add(KeyCodec.fingerprint(key), history.moment());
  }

  private boolean isAnswered(Object key) {
    var found = history.misses().take(KeyCodec.fingerprint(key), true);
    return found != null && found.answered();
  }

  private void evict(Object key, long digest) {
    history.evict(key, digest, () -> {});
  }

  private boolean isOutdated(long start, Object key) {
    return history.isOutdated(start, key, () -> 7);
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(ints = {2 * MOST, 20 * MOST})
  void tenTimesTheKeysAreNotMoreToRemember(int keys) {
    IntStream.range(0, keys).forEach(this::miss);

    assertThat(IntStream.range(0, keys).filter(this::isAnswered)).hasSize(MOST).endsWith(keys - 1);
    assertThat(history.forgotten()).isEqualTo(keys - MOST);
  }

  @Test
  void tenThousandMissesAreAllAnswered() {
    IntStream.range(0, 10_000).forEach(key -> miss("sku-" + key));

    assertThat(IntStream.range(0, 10_000)).allMatch(key -> isAnswered("sku-" + key));
  }

  @Test
  void aPutAnswersNoMissOfAnotherKeyWithTheSameHashCode() {
    List.of("Aa", new SimpleKey(0, 31), 1L << 32).forEach(this::miss);

    assertThat(List.of("BB", new SimpleKey(1, 0), 1L)).noneMatch(this::isAnswered);
    assertThat(List.of("Aa", new SimpleKey(0, 31), 1L << 32)).allMatch(this::isAnswered);
  }

  @Test
  void aSlowLoadOutlastsEvictionsOfOtherKeysUntilItsOwnMayBeForgotten() {
    long start = history.moment();
    for (int round = 0; round < 50; round++) {
      IntStream.range(1, RecentEvictions.GENERATION).forEach(key -> evict(key, 0));
    }
    assertThat(isOutdated(start, "tea")).isFalse();

    IntStream.rangeClosed(0, RecentEvictions.GENERATION).forEach(key -> evict("more " + key, 0));

    assertThat(isOutdated(start, "tea")).isTrue();
    assertThat(history.forgotten()).isOne();
    assertThat(isOutdated(history.moment(), "tea")).isFalse();
  }

  @Test
  void aHundredCachesRememberNoMoreEvictionsThanOne() {
    long start = history.moment();
    evict("rum", 0);
    var quiet = cache("quiet");

    for (int tenant = 0; tenant < 100; tenant++) {
      var other = cache("tenant-" + tenant);
      IntStream.range(0, 200).forEach(other::changed);
    }

    assertThat(isOutdated(start, "tea")).as("a cache whose eviction is forgotten").isTrue();
    assertThat(history.forgotten()).isOne();
    assertThat(quiet.isOutdated(0, "tea", () -> 7)).as("a cache without one").isFalse();
  }

  @Test
  void norMoreMisses() {
    var tenants = IntStream.range(0, 100).mapToObj(it -> cache("tenant-" + it)).toList();

    tenants.forEach(it -> IntStream.range(0, 1_000).forEach(key -> it.misses().add(key, 0)));

    assertThat(tenants.stream().mapToLong(KeyHistory::forgotten).sum()).isEqualTo(100_000 - MOST);
  }

  @Tag("long")
  @Test
  void aFloodOfMissesInOneCacheSparesThoseOfAnother() {
    IntStream.range(0, 1_000).forEach(this::miss);
    var tokens = cache("revoked-tokens");

    IntStream.range(0, 10 * MOST).forEach(key -> tokens.misses().add(KeyCodec.fingerprint(key), 0));

    assertThat(IntStream.range(0, 1_000)).allMatch(this::isAnswered);
    assertThat(IntStream.range(9 * MOST, 10 * MOST)).noneMatch(this::isAnswered);
  }

  @Test
  void aLoadOutlastsOnlyPutsOfAnEqualValue() {
    long start = history.moment();
    evict("tea", 7);
    assertThat(isOutdated(start, "tea")).isFalse();

    evict("tea", 8);
    evict("tea", 7);

    assertThat(isOutdated(start, "tea")).isTrue();
  }
}
