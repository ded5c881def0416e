package io.memberlist.spring.internal.discovery;

import static io.memberlist.spring.internal.discovery.Table.ids;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.internal.discovery.OrderedRegistries.Registry;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.ServiceInstanceListSuppliers;

/** Another registry lists the members a and b as A and B, however they fare. */
class OrderedRegistriesTest {

  private final Table table = new Table(false);
  private final ServiceInstanceListSupplier balancer =
      table.balancer(
          new Registry(
              0,
              ServiceInstanceListSuppliers.from(
                  "stock",
                  new DefaultServiceInstance("A", "stock", "10.0.0.1", 80, false),
                  new DefaultServiceInstance("B", "stock", "Host-B", 8080, false))));

  @BeforeEach
  void twoMembers() {
    table.join("a", 1);
    table.join("b", 2, "boot.alias", "host-b:8080");
  }

  @Test
  void theOrderDecidesAndATieGoesToTheMembers() {
    assertThat(ids(balancer)).containsExactly("a", "b");

    table.properties.setOrder(1);
    assertThat(ids(balancer)).containsExactly("A", "B");
  }

  @Test
  void aMemberThatRefusesTrafficIsNotCalledThroughTheOtherRegistry() {
    table.properties.setOrder(1);
    table.join("b", 2, "boot.alias", "host-b:8080", "boot.up", "0");
    assertThat(ids(balancer)).containsExactly("A");

    table.join("a", 1, "boot.up", "0");
    assertThat(ids(balancer)).isEmpty();
    table.properties.setOrder(0);
    assertThat(ids(balancer)).isEmpty();
  }

  @Test
  void oneThatHasGoneIsSkippedForAsLongAsEurekaMayListIt() {
    table.properties.setOrder(1);
    table.leave("a");
    table.prune("a");
    table.pass(ofSeconds(95));
    assertThat(ids(balancer)).containsExactly("B");

    table.pass(ofMinutes(1));
    table.crash("b");
    table.pass(ofMinutes(4));
    assertThat(ids(balancer)).containsExactly("A");
  }

  @Test
  void membersStandInWhenAllItsEntriesAreOutdated() {
    table.properties.setOrder(1);
    table.leave("a");
    table.leave("b");
    table.join("c", 3);
    assertThat(ids(balancer)).containsExactly("c");

    table.join("restarted", 1);
    assertThat(ids(balancer)).containsExactly("A");
  }

  @Test
  void aCallerWithoutGossipStillHasTheOtherRegistry() {
    table.silence("a");
    table.silence("b");
    table.pass(ofMinutes(2));

    assertThat(ids(balancer)).containsExactly("A", "B");
  }

  @Test
  void anInstanceThatCameBackWithoutTheStarterIsCalledWhenNoOtherRemains() {
    table.leave("a");
    table.pass(ofSeconds(20));
    table.leave("b");

    assertThat(ids(balancer)).containsExactly("A");
  }
}
