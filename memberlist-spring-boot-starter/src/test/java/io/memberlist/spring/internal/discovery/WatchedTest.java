package io.memberlist.spring.internal.discovery;

import static io.memberlist.spring.internal.discovery.Table.ids;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.discovery.MemberlistDiscoveryClient;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What Spring Boot Admin sees, which reports a fault only for an instance that is listed. */
class WatchedTest {

  private final Table table = new Table(true);
  private final MemberlistDiscoveryClient client = new InstancesDiscoveryClient(table.instances, 0);

  private List<String> listed() {
    return ids(client.getInstances("stock"));
  }

  @Test
  void failedInstancesStayForFiveMinutesButAreNotCalled() {
    List.of("a", "b", "c", "d").forEach(name -> table.join(name, name.charAt(0)));
    table.crash("a");
    table.suspect("b");
    table.leave("c");
    table.pass(ofMinutes(4));
    assertThat(listed()).containsExactly("a", "b", "d");
    assertThat(ids(table.balancer())).containsExactly("d");

    table.pass(ofMinutes(1));
    assertThat(listed()).containsExactly("b", "d");
  }

  @Test
  void theServiceOfTheOnlyInstanceStaysUntilASuccessorTakesItsPlace() {
    table.join("a", 1);
    table.crash("a");
    assertThat(client.getServices()).containsExactly("stock");

    table.join("successor", 1, "boot.up", "0", "boot.since", "" + System.currentTimeMillis());
    assertThat(listed()).containsExactly("successor");
  }

  @Test
  void anInstanceThatIsNotReadyIsListedUnlessItIsStillStarting() {
    var now = "" + System.currentTimeMillis();
    table.join("never ready", 1, "boot.up", "0", "boot.since", "1");
    table.join("new", 2, "boot.up", "0", "boot.since", now);
    assertThat(listed()).containsExactly("never ready");

    table.join("new", 2, "boot.since", now);
    assertThat(listed()).contains("new");
    table.join("new", 2, "boot.up", "0", "boot.since", now);
    assertThat(listed()).contains("new");
  }
}
