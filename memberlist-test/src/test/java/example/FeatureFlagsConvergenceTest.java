package example;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Config;
import io.memberlist.test.MemberlistCluster;
import io.memberlist.test.NodeConfigurer;
import io.memberlist.test.VirtualCluster;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

/** People copy the manual's example, so it has to converge under faults too. */
@MemberlistCluster(nodes = 5)
class FeatureFlagsConvergenceTest implements NodeConfigurer {

  private static final List<String> NAMES = List.of("dark-mode", "beta@eu", "plan=pro");

  private final Map<String, FeatureFlags> flags = new ConcurrentHashMap<>();

  @Override
  public void configure(String node, Config.Builder config) {
    flags.put(node, new FeatureFlags());
    config.delegate(flags.get(node)).withImprovements();
  }

  @Test
  void allAgreeAfterWritesOnBothSidesOfACutAndByANewcomer(VirtualCluster cluster) {
    var random = new Random(cluster.seed());
    cluster.loss(0.1);
    cluster.partition("node-4", "node-5");
    for (int i = 0; i < 100; i++) {
      var name = NAMES.get(random.nextInt(NAMES.size()));
      flags.get("node-" + (1 + random.nextInt(5))).set(name, random.nextBoolean());
      cluster.advance(ofMillis(random.nextInt(100)));
    }
    flags.get("node-1").set("only-left", true);
    cluster.heal();
    cluster.loss(0);
    cluster.node(5).memberlist().join(List.of("node-1"));
    var newcomer = cluster.add("newcomer");
    NAMES.forEach(name -> flags.get("newcomer").set(name, random.nextBoolean()));
    newcomer.memberlist().start();
    newcomer.memberlist().join(List.of("node-2"));

    cluster.advance(ofMinutes(3));

    assertThat(flags.values()).hasSize(6).allMatch(each -> each.isOn("only-left"));
    for (var name : NAMES) {
      assertThat(flags.values().stream().map(each -> each.isOn(name)).distinct()).hasSize(1);
    }
  }
}
