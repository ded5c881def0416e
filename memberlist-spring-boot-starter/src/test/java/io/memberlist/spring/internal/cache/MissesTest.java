package io.memberlist.spring.internal.cache;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MissesTest {

  private final AtomicLong now = new AtomicLong();
  private final Misses misses = new Misses("prices", now::get);

  @ParameterizedTest
  @ValueSource(ints = {2 * Misses.MOST, 20 * Misses.MOST})
  void tenTimesTheKeysAreNotMoreToRemember(int keys) {
    IntStream.range(0, keys).forEach(misses::addByHand);

    assertThat(IntStream.range(0, keys).filter(key -> misses.claim(key) != null))
        .hasSize(Misses.MOST)
        .endsWith(keys - 1);
    assertThat(misses.forgotten()).isEqualTo(keys - Misses.MOST);
  }

  @Test
  void aForgottenLoadIsKeptUntilAnythingIsEvicted() {
    var slow = misses.addOfLoader("tea");
    IntStream.range(0, Misses.MOST).forEach(misses::addByHand);
    assertThat(misses.isOutdated(slow)).isFalse();

    misses.evicted("tea");

    assertThat(misses.isOutdated(slow)).isTrue();
  }

  @Test
  void aSlowLoadOutlastsAnyNumberOfOtherKeysEvictions() {
    var slow = misses.addOfLoader("Aa");
    now.set(Duration.ofMinutes(5).toNanos());
    misses.addByHand("rum");

    IntStream.range(0, 100_000).forEach(misses::evicted);
    misses.evicted("BB"); // It has the same hash.

    assertThat(misses.isOutdated(slow)).isFalse();
  }
}
