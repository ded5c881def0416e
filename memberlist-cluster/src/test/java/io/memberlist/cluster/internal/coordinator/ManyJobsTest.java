package io.memberlist.cluster.internal.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.memberlist.TrafficObserver;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ten times the jobs may cost at most fifteen times as much. */
class ManyJobsTest extends Scene {

  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  /** The followers are ahead, as they do not run anything, so all names wait there. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aJobForEachTenantAllocatesInProportionToTheTenants(boolean inAHandOver) {
    var all = List.of(coordinator("a"), app("b"), app("c"));
    if (inAHandOver) {
      all.get(0).beginLongCall();
      all.get(0).retire();
    }
    allocatedFor(all, "warm-up", 10);

    long few = allocatedFor(all, "few", 80);
    long many = allocatedFor(all, "many", 800);

    assertThat(ran).hasSize(inAHandOver ? 0 : 890);
    assertThat(many).isLessThan(15 * few);
  }

  private long allocatedFor(List<App> all, String round, int tenants) {
    long before = THREADS.getCurrentThreadAllocatedBytes();
    for (int i = all.size() - 1; i >= 0; i--) {
      for (int tenant = 0; tenant < tenants; tenant++) {
        all.get(i).runOnce(round + tenant, 1);
      }
      pass(50);
    }
    return THREADS.getCurrentThreadAllocatedBytes() - before;
  }

  @Test
  void aHandOverSendsBytesInProportionToTheJobs() {
    long few = sentInAHandOverOf(10);
    long many = sentInAHandOverOf(100);

    assertThat(many).isLessThan(15 * few);
  }

  private long sentInAHandOverOf(int count) {
    var jobs = IntStream.range(0, count).mapToObj(i -> "report " + i).toArray(String[]::new);
    var all =
        List.of(coordinator("a" + count, jobs), app("b" + count, jobs), app("c" + count, jobs));
    var bytes = new AtomicLong();
    var counter =
        new TrafficObserver() {
          @Override
          public void sent(Kind kind, String peer, InetSocketAddress to, int size) {
            bytes.addAndGet(size);
          }
        };
    all.forEach(app -> app.node.memberlist().observe(counter));

    all.get(0).stop();
    assertThat(all.get(2).coordinator.jobs()).allMatch(job -> ("b" + count).equals(job.instance()));

    long sent = bytes.get();
    all.get(2).stop();
    all.get(1).stop();
    return sent;
  }
}
