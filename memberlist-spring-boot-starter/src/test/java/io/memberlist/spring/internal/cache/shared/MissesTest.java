package io.memberlist.spring.internal.cache.shared;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.internal.cache.keys.KeyCodec;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cache.interceptor.SimpleKey;

/** What a cache remembers of misses and evictions is bounded, and errs towards a load. */
class MissesTest {

  private static final int MOST = Misses.BUCKETS * Misses.MOST_IN_BUCKET;

  private final AtomicLong now = new AtomicLong();
  private final Copies copies = new Copies("prices", now::get, () -> false);

  private void miss(Object key) {
    copies.misses().add(KeyCodec.fingerprint(key), copies.moment());
  }

  private boolean isAnswered(Object key) {
    var found = copies.misses().take(KeyCodec.fingerprint(key), true);
    return found != null && found.answered();
  }

  private void evict(Object key, long digest) {
    copies.evict(key, digest, () -> {});
  }

  private boolean isOutdated(long start, Object key) {
    return copies.isOutdated(start, key, () -> 7);
  }

  @ParameterizedTest
  @ValueSource(ints = {2 * MOST, 20 * MOST})
  void tenTimesTheKeysAreNotMoreToRemember(int keys) {
    IntStream.range(0, keys).forEach(this::miss);

    assertThat(IntStream.range(0, keys).filter(this::isAnswered)).hasSize(MOST).endsWith(keys - 1);
    assertThat(copies.forgotten()).isEqualTo(keys - MOST);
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
    long start = copies.moment();
    for (int round = 0; round < 50; round++) {
      IntStream.range(0, RecentEvictions.MOST).forEach(key -> evict(key, 0));
    }
    assertThat(isOutdated(start, "tea")).isFalse();

    evict("one more", 0);

    assertThat(isOutdated(start, "tea")).isTrue();
    assertThat(copies.forgotten()).isOne();
    assertThat(isOutdated(copies.moment(), "tea")).isFalse();
  }

  @Test
  void aLoadOutlastsOnlyPutsOfAnEqualValue() {
    long start = copies.moment();
    evict("tea", 7);
    assertThat(isOutdated(start, "tea")).isFalse();

    evict("tea", 8);
    evict("tea", 7);

    assertThat(isOutdated(start, "tea")).isTrue();
  }
}
