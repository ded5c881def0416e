package io.memberlist.application;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** The tests share one deployment, because starting it takes longer than they do. */
@Tag("extended")
@TestMethodOrder(OrderAnnotation.class)
class ThreeInstancesTest {

  private static final Version BUILD = Version.ofThisBuild();

  /** No customer changes or buys this product. */
  private static final int RARE_PRODUCT = 8;

  /** No customer changes this one either. */
  private static final int ADVERTISED_PRODUCT = 7;

  private static Deployment shop;

  @BeforeAll
  static void deploy() throws Exception {
    shop =
        new Deployment(
            "three", "--spring.profiles.include=invoicing", "--spring.task.execution.mode=force");
    shop.serve(shop.start(BUILD, List.of("first-1", "first-2", "first-3")));
  }

  @AfterAll
  static void remove() throws Exception {
    if (shop != null) {
      shop.close();
    }
  }

  @Test
  @Order(1)
  void productsComeFromTheSecondLevelCache() throws Exception {
    var price = "/products/" + RARE_PRODUCT + "/price";
    shop.serving().forEach(each -> each.get(price));

    shop.database().number("update product set price = 7 where id = ? returning id", RARE_PRODUCT);

    assertThat(shop.serving()).extracting(each -> each.get(price)).containsOnly("0");
  }

  @Test
  @Order(2)
  void theGuardsOfTheChatHoldOnAllInstances() {
    var staff = shop.serving().stream().map(each -> new ChatClient(each, "staff")).toList();
    var guests = shop.serving().stream().map(each -> new ChatClient(each, "guest")).toList();
    var all = Stream.concat(staff.stream(), guests.stream()).toList();

    for (var speaker : guests) {
      List.of("buy spam", "my card is 4111", "bye").forEach(speaker::say);
      for (var client : all) {
        assertThat(client.takeUpTo("bye"))
            .as("%s", client)
            .containsExactly("my card is ****", "bye");
      }
    }
    for (var instance : shop.serving()) {
      instance.post("/sale").join();
      for (var client : staff) {
        assertThat(client.takeUpTo("the sale is on"))
            .as("%s", client)
            .containsExactly("the sale needs more hands", "the margin is thin", "the sale is on");
      }
      for (var client : guests) {
        assertThat(client.takeUpTo("the sale is on"))
            .as("%s", client)
            .containsExactly("the sale is on");
      }
    }
    all.forEach(ChatClient::disconnect);
  }

  @Test
  @Order(3)
  void aListenerOnEachInstanceReadsThePriceThatItsEventAnnounces() {
    var product = "/products/" + ADVERTISED_PRODUCT;
    for (int price = 1; price <= 30; price++) {
      var announced = price + ": ";

      shop.serving().get(price % 3).post(product + "/price/" + price).join();

      for (var each : shop.serving()) {
        Await.until(announced + each, () -> each.get(product + "/board").startsWith(announced));
        assertThat(each.get(product + "/board")).as("%s", each).endsWith(": EUR " + price);
      }
    }
  }

  @Test
  @Order(4)
  void theButtonRunsItsJobOnceWhicheverInstanceGetsTheRequest() {
    var answers = shop.serving().stream().map(each -> each.post("/stocktaking").join()).toList();

    assertThat(answers).hasSize(3).containsOnly(answers.get(0));
    assertThat(shop.database().list(String.class, "select instance from stocktaking"))
        .isEqualTo(answers);
  }

  @Test
  @Order(5)
  void aRolloutInWhichNewInstancesJoinWhileOldOnesDrainLosesNothing() throws Exception {
    var old = shop.serving();
    long firstDueTime = shop.latestDueTime();
    int clears = shop.logged("Cleared cache").size();
    var warnings = shop.warnings();

    try (var customers = new Customers(shop)) {
      for (var replaced : old) {
        replaceDuringASlowInvoice(replaced, old.indexOf(replaced));
        customers.awaitRounds();
      }
      shop.awaitShippingBy(shop.serving());
    }

    shop.assertEachDueTimeRanOnceSince(firstDueTime);
    shop.assertEachPurchaseIsShippedOnce();
    assertThat(shop.logged("Heard twice")).isEmpty();
    assertThat(shop.logged("Missed events")).isEmpty();
    assertThat(shop.logged("Cleared cache")).hasSize(clears);
    assertThat(shop.warnings()).containsExactlyInAnyOrderElementsOf(warnings);
  }

  /** The invoice is written in the background, and ends when the web server has long stopped. */
  private static void replaceDuringASlowInvoice(Instance replaced, long invoice) throws Exception {
    try (var lock = shop.database().connect()) {
      lock.createStatement().execute("select pg_advisory_lock(" + invoice + ")");
      replaced.post("/invoices/" + invoice).join();
      var waiting = "select count(*) from pg_locks where locktype = 'advisory' and not granted";
      Await.until("the invoice to wait", () -> shop.database().number(waiting) > 0);

      replaceDuringASlowPurchase(replaced);

      Await.until(
          replaced + " to await its tasks", () -> replaced.log().contains("Waiting for invoices"));
    }
    replaced.awaitEnd();

    assertThat(shop.database().list(Long.class, "select id from invoice")).contains(invoice);
    var filed = "select instance from filing where invoice = ?";
    for (var each : shop.serving()) {
      Await.until(
          "the invoice on " + each,
          () -> shop.database().list(String.class, filed, invoice).contains(each.name()));
    }
  }

  /** The purchase waits for a locked row, and publishes when its instance has long left. */
  private static void replaceDuringASlowPurchase(Instance replaced) throws Exception {
    try (var lock = shop.database().connect()) {
      lock.setAutoCommit(false);
      var holder =
          lock.createStatement()
              .executeQuery(
                  "select pg_backend_pid() from product where id = "
                      + RARE_PRODUCT
                      + " for update");
      holder.next();
      // The customers also wait for locks now and then, which says nothing about this purchase.
      var waiting =
          "select count(*) from pg_stat_activity where %d = any(pg_blocking_pids(pid))"
              .formatted(holder.getInt(1));
      var purchase = replaced.post("/products/" + RARE_PRODUCT + "/purchases");
      Await.until("the purchase to wait", () -> shop.database().number(waiting) > 0);
      shop.withdraw(replaced);
      replaced.beginToStop();
      shop.serve(shop.start(BUILD, List.of(replaced.name().replace("first", "second"))));

      lock.rollback();

      var id = purchase.join();
      for (var each : shop.serving()) {
        Await.until("the slow purchase on " + each, () -> each.hasHeardOf(id));
      }
    }
  }

  @Test
  @Order(6)
  void wrongPasswordsThatGoToTheInstancesInTurnLockAnAccount() {
    assertThat(shop.serving()).allMatch(each -> each.admits("buyer", "buyer"));

    for (int round = 0; round < 3; round++) {
      assertThat(shop.serving()).noneMatch(each -> each.admits("buyer", "guess"));
    }

    assertThat(shop.serving()).noneMatch(each -> each.admits("buyer", "buyer"));
  }

  @Test
  @Order(7)
  void theOthersTakeOverFromAKilledInstanceAndReadNoOldValue() {
    var oldest = shop.serving().get(0);

    try (var customers = new Customers(shop)) {
      customers.awaitRounds();
      shop.withdraw(oldest);
      oldest.kill();
      shop.awaitJobRuns(2);
      customers.awaitRounds();
      shop.awaitShippingBy(shop.serving());
    }

    shop.assertEachPurchaseIsShippedOnce();
    assertThat(shop.database().list(Long.class, "select due from job_run")).doesNotHaveDuplicates();
  }

  @Test
  @Order(8)
  void theClearsAfterTheCrashHaveLeftTheAccountLocked() {
    assertThat(shop.logged("Cleared cache")).isNotEmpty();
    assertThat(shop.serving()).noneMatch(each -> each.admits("buyer", "buyer"));
  }
}
