package io.memberlist.internal.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.sun.management.UnixOperatingSystemMXBean;
import io.memberlist.Memberlist;
import io.memberlist.metrics.micrometer.MemberlistMetrics;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A process in which nodes come and go for months, as in an application server. */
@Tag("extended")
@Tag("sockets")
class ThousandRestartsTest {

  private static final int WARM_UP = 100;
  private static final int LIVES = 1000;
  private static final long SOME_HEAP = 2_000_000;

  @RegisterExtension final Nodes nodes = new Nodes();

  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();

  @Test
  void nothingIsLeftOfAThousandNodes() {
    var peer = nodes.start("peer");
    for (int i = 0; i < WARM_UP; i++) {
      live(peer);
    }
    int threads = Thread.activeCount();
    long files = openFiles();
    long heap = usedHeap();
    var remembered = new ArrayList<WeakReference<Memberlist>>();

    for (int i = 0; i < LIVES; i++) {
      remembered.add(new WeakReference<>(live(peer)));
    }

    Nodes.eventually(() -> Thread.activeCount() <= threads);
    Nodes.eventually(() -> openFiles() <= files);
    assertThat(registry.getMeters()).isEmpty();
    Nodes.eventually(() -> usedHeap() < heap + SOME_HEAP);
    assertThat(remembered).as("nodes that somebody holds").allMatch(node -> node.get() == null);
  }

  private Memberlist live(Memberlist peer) {
    var node = Memberlist.create(Nodes.config("b").build());
    try (var meters = new MemberlistMetrics(node::statistics, "b", Map.of(), false)) {
      meters.bindTo(registry);
      node.join(List.of(Nodes.seed(peer)));
    } finally {
      node.shutdown();
    }
    return node;
  }

  private static long openFiles() {
    var system = ManagementFactory.getOperatingSystemMXBean();
    assumeThat(system).isInstanceOf(UnixOperatingSystemMXBean.class);
    return ((UnixOperatingSystemMXBean) system).getOpenFileDescriptorCount();
  }

  private static long usedHeap() {
    System.gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }
}
