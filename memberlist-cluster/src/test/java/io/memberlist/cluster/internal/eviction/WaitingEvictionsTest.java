package io.memberlist.cluster.internal.eviction;

import static io.memberlist.cluster.internal.eviction.WaitingEvictions.MOST_KEYS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class WaitingEvictionsTest {

  private final WaitingEvictions waiting = new WaitingEvictions();

  private static Eviction of(String cache, Object key) {
    return new Eviction(cache, new KeyText("text", key.toString()));
  }

  @Test
  void thePutsOfAKeyAreKeptAsTheLatestUnlessItIsAlsoEvicted() {
    var waiting = new WaitingEvictions();
    var tea = new Eviction("prices", new KeyText("text", "tea"));
    var rum = new Eviction("prices", new KeyText("text", "rum"));

    List.of(tea.sparing(1), tea.sparing(2), rum, rum.sparing(3)).forEach(waiting::add);

    assertThat(waiting.take()).containsExactly(tea.sparing(2), rum);
  }

  @Test
  void oneCachesRepeatedKeyIsSentOnce() {
    for (int i = 0; i < 2 * MOST_KEYS; i++) {
      waiting.add(of("prices", "tea"));
    }

    assertThat(waiting.take()).containsExactly(of("prices", "tea"));
    assertThat(waiting.take()).isEmpty();
  }

  @Test
  void anEvictionStaysBothBeforeAndAfterThatOfAnotherCache() {
    var one = of("one", "tea");
    var other = of("other", "tea");
    List.of(one, one, other, one, one).forEach(waiting::add);

    assertThat(waiting.take()).containsExactly(one, other, one);
  }

  @Test
  void onlyWhoWaitsForTooManyKeysGetsAClear() {
    for (int i = 0; i <= MOST_KEYS; i++) {
      waiting.add(of("prices", i));
    }

    assertThat(waiting.since(0)).containsExactly(Eviction.overflowOf("prices"));
    assertThat(waiting.since(1)).hasSize(MOST_KEYS).noneMatch(Eviction::overflow);
  }
}
