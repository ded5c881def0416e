package io.memberlist.spring.internal.discovery;

import static io.memberlist.spring.internal.discovery.Table.ids;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;

/** A caller that is cut off from gossip goes on calling, within narrow limits. */
@ExtendWith(OutputCaptureExtension.class)
class LastResortTest {

  private final Table table = new Table(false);
  private final ServiceInstanceListSupplier balancer = table.balancer();

  @BeforeEach
  void twoInstances() {
    table.join("a", 1);
    table.join("b", 2);
    table.properties.setLastResort(ofSeconds(60));
  }

  @Test
  void byDefaultPlainHttpIsNeverSentToALastAddress() {
    var defaults = new Table(false);
    defaults.join("a", 1);
    var calls = defaults.balancer();
    assertThat(ids(calls)).containsExactly("a");

    defaults.silence("a");

    assertThat(ids(calls)).isEmpty();
    assertThat(defaults.instances.lastResortCalls()).isZero();
  }

  @Test
  void byDefaultOnlyInstancesWithHttpsAreCalledForAMinute() {
    var defaults = new Table(false);
    defaults.join("plain", 1);
    defaults.join("secure", 2, "boot.secure", "1");
    var calls = defaults.balancer();
    defaults.silence("plain");
    defaults.silence("secure");

    defaults.pass(ofSeconds(50));
    assertThat(ids(calls)).containsExactly("secure");
    defaults.pass(ofSeconds(10));
    assertThat(ids(calls)).isEmpty();
  }

  @Test
  void silentInstancesAreCalledForAMinuteOnceNoOtherRemains(CapturedOutput log) {
    table.silence("a");
    assertThat(ids(balancer)).containsExactly("b");

    table.pass(ofSeconds(10));
    table.silence("b");
    table.prune("a");
    assertThat(ids(balancer)).containsExactly("a", "b");
    assertThat(new InstancesDiscoveryClient(table.instances, 0).getInstances("stock")).isEmpty();

    table.pass(ofSeconds(50));
    assertThat(ids(balancer)).containsExactly("b");
    table.pass(ofSeconds(10));
    assertThat(ids(balancer)).isEmpty();
    assertThat(log.getAll())
        .containsOnlyOnce("last addresses [http://10.0.0.1:80, http://10.0.0.2:80]")
        .containsOnlyOnce("its last addresses have expired");
    assertThat(table.instances.lastResortCalls()).isEqualTo(2);
  }

  @Test
  void oneThatLeftCrashedOrRefusedTrafficIsNot() {
    table.join("c", 3, "boot.up", "0");
    table.suspect("a");
    table.leave("a");
    table.crash("b");
    table.silence("c");

    assertThat(ids(balancer)).isEmpty();
  }

  @Test
  void anAddressThatAnotherMemberHasHeldIsNeverCalled() {
    table.silence("a");
    table.silence("b");
    assertThat(ids(balancer)).containsExactly("a", "b");

    table.join("other", 1, "boot.app", "billing", "boot.port", "81");
    assertThat(ids(balancer)).containsExactly("b");

    table.join("brief", 9, "boot.app", "billing", "boot.host", "10.0.0.2");
    table.leave("brief");
    table.leave("other");
    assertThat(ids(balancer)).isEmpty();
  }

  @Test
  void anInstanceThatReturnsEndsIt() {
    table.silence("a");
    table.silence("b");
    table.join("a", 1);
    assertThat(ids(balancer)).containsExactly("a");

    table.join("b", 7, "boot.up", "0");
    table.leave("a");
    assertThat(ids(balancer)).isEmpty();
  }

  @Test
  void itCanBeSwitchedOffButNotProlonged() {
    table.join("secure", 3, "boot.secure", "1");
    table.silence("secure");
    table.silence("a");
    table.silence("b");

    table.properties.setLastResort(Duration.ZERO);
    assertThat(ids(balancer)).isEmpty();

    table.properties.setLastResort(ofSeconds(61));
    assertThat(table.properties.violations().toString())
        .contains("memberlist.discovery.last-resort", "at most 60s");
  }
}
