package io.memberlist.application;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class UpgradeTest {

  @Test
  void aRolloutWithSurgeFromTheLastReleaseLosesNothing() throws Exception {
    var release = Version.released();
    try (var shop = new Deployment("upgrade")) {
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
