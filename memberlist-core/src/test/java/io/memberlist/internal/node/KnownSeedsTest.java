package io.memberlist.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.transport.Address;
import java.net.UnknownHostException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which port a seed means that has none. */
class KnownSeedsTest {

  private static KnownSeeds seeds(int port) {
    return new KnownSeeds(new TestRuntime().resolver(), port);
  }

  @Test
  void theLatestThousandAreRemembered() {
    var seeds = seeds(0);
    seeds.add(List.of("a", "b"));
    for (int i = 0; i < 1022; i++) {
      seeds.add(List.of("seed-" + i, "a"));
    }
    seeds.add(List.of("last"));

    assertThat(seeds.all())
        .hasSize(1024)
        .contains("a", "seed-0")
        .doesNotContain("b")
        .endsWith("last");
  }

  @Test
  void seedsAreLoopbackOnlyIfThereIsOneAndNoneIsElsewhere() {
    for (var other : List.of("10.0.0.1", "orders:7946", "srv+orders", "localhost:port")) {
      var seeds = seeds(0);
      assertThat(seeds.areLoopback()).isFalse();

      seeds.add(List.of("localhost:7946", "a/127.0.0.1", "[::1]:7947", "b/former+10.8.0.6:7946"));
      assertThat(seeds.areLoopback()).isTrue();

      seeds.add(List.of(other));
      assertThat(seeds.areLoopback()).as(other).isFalse();
    }
  }

  private static String text(List<Address> addresses) {
    return addresses.get(0).toString();
  }

  @Test
  void aNodeAtAnyFreePortMeansTheUsualOne() throws UnknownHostException {
    var seeds = seeds(0);

    assertThat(text(seeds.resolve("10.0.0.1"))).isEqualTo("10.0.0.1:7946");
    assertThat(text(seeds.resolve("10.0.0.1:80"))).isEqualTo("10.0.0.1:80");
    assertThat(seeds.ambiguous(List.of("10.0.0.1"))).isEmpty();
  }

  @Test
  void anotherPortIsTheDefaultUntilSomebodyIsFoundAtTheUsualOne() throws UnknownHostException {
    var seeds = seeds(7950);

    assertThat(seeds.ambiguous(List.of("a/10.0.0.1", "10.0.0.1:80", "::1", "srv+x", "")))
        .containsExactly("a/10.0.0.1", "::1");
    assertThat(text(seeds.resolve("10.0.0.1"))).isEqualTo("10.0.0.1:7950");
    assertThat(text(seeds.resolveAtOtherPort("10.0.0.1"))).isEqualTo("10.0.0.1:7946");

    seeds.preferOtherPort();

    assertThat(text(seeds.resolve("10.0.0.1"))).isEqualTo("10.0.0.1:7946");
  }
}
