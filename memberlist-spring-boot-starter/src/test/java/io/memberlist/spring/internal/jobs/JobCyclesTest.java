package io.memberlist.spring.internal.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.cluster.MemberlistCoordinator;
import io.memberlist.spring.cluster.RunOnCoordinator;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.ScheduledTaskHolder;

/** A job in a circular reference, which the application allows. */
@Tag("sockets")
class JobCyclesTest {

  @EnableScheduling
  static class Scheduling {}

  /** Gives the job's bean a proxy of Spring's own. */
  @EnableCaching
  static class Caching {
    @Bean
    CacheManager cacheManager() {
      return new ConcurrentMapCacheManager();
    }
  }

  static class Desk {
    @Autowired Billing billing;
  }

  static class Orders {
    @Autowired Billing billing;
  }

  static class Billing {
    private final AtomicInteger runs = new AtomicInteger();
    @Autowired Orders orders;

    @Scheduled(cron = "0 0 0 1 1 *")
    @RunOnCoordinator(name = "billing")
    public void bill() {
      runs.incrementAndGet();
    }

    @Cacheable("prices")
    public int price() {
      return 1;
    }

    public int runs() {
      return runs.get();
    }
  }

  @ParameterizedTest
  @CsvSource({"false,false", "true,false", "false,true", "true,true"})
  void itIsScheduledOnceAndGuardedForTheSchedulerAndTheOtherBean(boolean asked, boolean cached) {
    var beans = new ArrayList<Class<?>>(List.of(Scheduling.class));
    if (cached) {
      beans.add(Caching.class);
    }
    if (asked) {
      beans.add(Desk.class);
    }
    beans.addAll(List.of(Billing.class, Orders.class));
    new ApplicationContextRunner()
        .withAllowCircularReferences(true)
        .withConfiguration(
            AutoConfigurations.of(
                AopAutoConfiguration.class,
                MemberlistAutoConfiguration.class,
                MemberlistCoordinatorAutoConfiguration.class))
        .withPropertyValues(
            "memberlist.bind-addr=127.0.0.1",
            "memberlist.bind-port=0",
            "memberlist.leave.propagation-delay=0",
            "memberlist.coordinator.min-members=2")
        .withUserConfiguration(beans.toArray(Class<?>[]::new))
        .run(context -> {
          var billing = context.getBean(Billing.class);
          var tasks = context.getBean(ScheduledTaskHolder.class).getScheduledTasks();
          assertThat(context.getBean(Orders.class).billing).isSameAs(billing);
          assertThat(tasks).hasSize(1);

          tasks.forEach(each -> each.getTask().getRunnable().run());
          billing.bill();

          assertThat(billing.runs()).as("runs without a coordinator").isZero();
          assertThat(context.getBean(MemberlistCoordinator.class).jobs()).hasSize(1);
        });
  }
}
