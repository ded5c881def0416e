package io.memberlist.application;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class UpgradeTest {

  @Test
  void aRolloutWithSurgeFromTheLastReleaseLosesNothing() throws Exception {
    assertNothingIsLost("59c9d868");
  }

  /** That release needs a list of caches, and does not keep Hibernate's cache fresh. */
  @Test
  @Tag("extended")
  void aRolloutWithSurgeFromTheFirstReleaseWithChannelsLosesNothing() throws Exception {
    assertNothingIsLost(
        "09d45f0a",
        "--memberlist.cache-eviction.caches=labels",
        "--spring.jpa.properties.hibernate.cache.use_second_level_cache=false");
  }

  private static void assertNothingIsLost(String commit, String... arguments) throws Exception {
    var release = Version.released(commit);
    try (var shop = new Deployment("upgrade-from-" + commit, arguments)) {
      var old = shop.start(release, List.of("old-1", "old-2", "old-3"));
      shop.serve(old);
      long firstDueTime = shop.latestDueTime();

      try (var customers = new Customers(shop)) {
        for (var replaced : old) {
          shop.serve(
              shop.start(Version.ofThisBuild(), List.of(replaced.name().replace("old", "new"))));
          customers.awaitRounds();
          shop.withdraw(replaced);
          replaced.beginToStop();
          replaced.awaitEnd();
        }
        customers.awaitRounds();
        shop.awaitShippingBy(shop.serving());
      }

      shop.assertEachDueTimeRanOnceSince(firstDueTime);
      shop.assertEachPurchaseIsShippedOnce();
      assertThat(shop.logged("Heard twice")).isEmpty();
      assertThat(shop.logged("Missed events")).isEmpty();
    }
  }
}
