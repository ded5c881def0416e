package io.memberlist.spring.internal.cache.shared;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.cluster.internal.eviction.Eviction;
import io.memberlist.cluster.internal.eviction.KeyText;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;

/**
 * Resets as the release writes them. Members exchange them during an upgrade, so a new format adds
 * a sample and changes none.
 */
class ReleasedResetsTest {

  private final List<Eviction> sent = new ArrayList<>();
  private final SharedCaches caches =
      new SharedCaches(Set.of(), Set.of(), (change, _) -> sent.add(change));

  /** In a field, because the starter holds managers weakly. */
  @SuppressWarnings("UnusedVariable")
  private final List<Object> managers =
      List.of(
          caches.intercept(new ConcurrentMapCacheManager("prices", "stock"), "local"),
          caches.intercept(new ConcurrentMapCacheManager("labels"), "other"));

  @ParameterizedTest
  @CsvSource({"local, :5:local:6:prices, stock", "'', :0::6:prices, labels stock"})
  void aResetNamesItsManagerAndThenTheCachesToSkip(String manager, String text, String cleared) {
    var released = new KeyText("reset", text);

    caches.sendReset(manager, List.of("prices"));

    assertThat(sent).containsExactly(new Eviction("", released));
    assertThat(new LiveCaches(caches).resetBy(released.parts(), true))
        .containsExactly(cleared.split(" "));
  }

  @Test
  void anotherApplicationClearsTheCopiesInACacheButResetsNoManager() {
    caches.reloadDetector().annotated(caches.names());
    var live = new LiveCaches(caches);

    assertThat(live.resetBy(new KeyText("reset", "cache:1:&:5:stock").parts(), false))
        .containsExactly("stock");
    assertThat(live.resetBy(new KeyText("reset", ":0:").parts(), false)).isEmpty();
  }
}
