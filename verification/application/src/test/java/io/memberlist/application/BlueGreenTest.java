package io.memberlist.application;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Web instances have neither the jobs nor the outbox, and are started first. */
@Tag("extended")
class BlueGreenTest {

  private static final Version BUILD = Version.ofThisBuild();
  private static final String WEB = "--spring.profiles.active=web";

  @Test
  void eachDueTimeRunsOnceOnAWorkerThatIsInService() throws Exception {
    try (var shop =
        new Deployment("blue-green", "--spring.datasource.hikari.maximum-pool-size=6")) {
      var blueWeb = shop.start(BUILD, List.of("blue-web-1", "blue-web-2"), WEB);
      var blueWorkers = shop.start(BUILD, List.of("blue-worker-1", "blue-worker-2"));
      shop.serve(blueWeb);
      long firstDueTime = shop.latestDueTime();

      try (var customers = new Customers(shop)) {
        shop.awaitShippingBy(blueWorkers);
        var greenWeb = shop.start(BUILD, List.of("green-web-1", "green-web-2"), WEB);
        var greenWorkers = shop.start(BUILD, List.of("green-worker-1", "green-worker-2"));
        shop.serve(greenWeb);
        assertThat(workerOfLatestRun(shop)).startsWith("blue-worker");

        // Blue goes on running, so that the switch could be undone.
        var blue = Stream.concat(blueWeb.stream(), blueWorkers.stream()).toList();
        for (var each : blue) {
          shop.withdraw(each);
          each.post("/drain").join();
        }
        Await.until("a run on green", () -> workerOfLatestRun(shop).startsWith("green-worker"));
        shop.awaitShippingBy(greenWorkers);
        customers.awaitRounds();

        blue.forEach(Instance::beginToStop);
        blue.forEach(Instance::awaitEnd);
        shop.awaitJobRuns(2);
        customers.awaitRounds();
      }

      shop.assertEachDueTimeRanOnceSince(firstDueTime);
      shop.assertEachPurchaseIsShippedOnce();
      assertThat(shop.logged("Missed events")).isEmpty();
    }
  }

  private static String workerOfLatestRun(Deployment shop) {
    return shop.database()
        .list(String.class, "select instance from job_run order by due desc")
        .get(0);
  }
}
