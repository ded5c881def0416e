package io.memberlist.spring.internal.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.memberlist.Config;
import io.memberlist.Memberlist;
import io.memberlist.cluster.Coordinator;
import io.memberlist.spring.autoconfigure.MemberlistProperties;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Test;
import org.springframework.context.support.GenericApplicationContext;

class JobMetersTest {

  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  private static long bytesToReadTheGaugesOf(int jobs) {
    try (var node = Memberlist.of(Config.local().bindAddr("127.0.0.1").bindPort(0).build());
        var coordinator = Coordinator.builder(node).build();
        var context = new GenericApplicationContext()) {
      context.registerBean(SimpleMeterRegistry.class);
      context.registerBean(MemberlistProperties.class);
      context.refresh();
      var meters = JobMeters.register(node, coordinator.election(), context);
      var schedule = Schedule.parse("fixedDelay PT1H");
      for (int job = 0; job < jobs; job++) {
        coordinator.addJob("job " + job, schedule.toString());
        meters.add("job " + job, schedule);
      }
      node.start();
      var gauges =
          context.getBean(SimpleMeterRegistry.class).get("memberlist.job.overdue").gauges();
      assertThat(gauges).hasSize(jobs).allMatch(gauge -> gauge.value() == 0);

      long before = THREADS.getCurrentThreadAllocatedBytes();
      gauges.forEach(gauge -> gauge.value());
      return THREADS.getCurrentThreadAllocatedBytes() - before;
    }
  }

  @Test
  void readingTenTimesTheJobsCostsAtMostFifteenTimesAsMuch() {
    long few = bytesToReadTheGaugesOf(100);

    assertThat(bytesToReadTheGaugesOf(1000)).isLessThan(15 * few);
  }
}
