package io.memberlist.application;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The shop goes from the release to this build and back, one instance at a time. All the while its
 * encrypted cluster carries events, evictions, requests and WebSocket messages, and shares shards
 * and jobs.
 */
@Tag("extended")
class UpgradeTest {

  @Test
  void aRolloutAndItsRollbackLoseAndDoubleNothing() throws Exception {
    var release = Version.released();
    try (var shop = new Deployment("upgrade")) {
      shop.serve(shop.start(release, List.of("released-1", "released-2", "released-3")));
      long firstDueTime = shop.latestDueTime();
      var clears = shop.logged("Cleared cache");

      try (var customers = new Customers(shop);
          var visitors = new Visitors(shop.serving())) {
        replaceOneByOne(shop, customers, visitors, Version.ofThisBuild(), "upgraded");
        replaceOneByOne(shop, customers, visitors, release, "rolled-back");
      }

      shop.assertEachDueTimeRanOnceSince(firstDueTime);
      shop.assertEachPurchaseIsShippedOnce();
      assertThat(shop.database().list(String.class, "select survey || ' ' || instance from reply"))
          .isNotEmpty()
          .doesNotHaveDuplicates();
      assertThat(shop.logged("Heard twice")).isEmpty();
      assertThat(shop.logged("Missed events")).isEmpty();
      // A clear would hide a lost eviction from the customers.
      assertThat(shop.logged("Cleared cache")).isEqualTo(clears);
    }
  }

  /** Starts each new instance before an old one stops. */
  private static void replaceOneByOne(
      Deployment shop, Customers customers, Visitors visitors, Version version, String prefix)
      throws IOException {
    var old = shop.serving();
    for (var replaced : old) {
      var started = shop.start(version, List.of(prefix + "-" + (old.indexOf(replaced) + 1)));
      shop.serve(started);
      started.forEach(visitors::arriveAt);
      customers.awaitRounds();
      visitors.awaitRounds();
      shop.awaitShippingBy(shop.serving());
      assertEachInstanceCanRunAJobNow(shop);

      visitors.leave(replaced);
      shop.withdraw(replaced);
      replaced.beginToStop();
      replaced.awaitEnd();
    }
    customers.awaitRounds();
    visitors.awaitRounds();
    shop.awaitShippingBy(shop.serving());
  }

  private static void assertEachInstanceCanRunAJobNow(Deployment shop) {
    var runs = "select count(*) from stocktaking";
    long before = shop.database().number(runs);

    shop.serving().forEach(each -> each.post("/stocktaking").join());

    assertThat(shop.database().number(runs)).isEqualTo(before + shop.serving().size());
  }
}
