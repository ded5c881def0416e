package io.memberlist.spring.internal.jobs;

import static io.memberlist.spring.internal.jobs.Replicas.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.cluster.Job;
import io.memberlist.spring.cluster.MemberlistCoordinator;
import io.memberlist.spring.cluster.RunOnCoordinator;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;

/** An application calls a job and exits. Its twin without the starter has the same runs. */
@Tag("sockets")
class LastCallsTest {

  private static final String STARTING = "memberlist.coordinator.settle-time=1h";

  private final List<String> ran = new CopyOnWriteArrayList<>();

  @EnableScheduling
  @EnableAsync
  static class Scheduling {
    @Bean
    ThreadPoolTaskExecutor taskExecutor() {
      var executor = new ThreadPoolTaskExecutor();
      executor.setWaitForTasksToCompleteOnShutdown(true);
      executor.setAwaitTerminationSeconds(25);
      return executor;
    }
  }

  class Invoices {
    @Scheduled(cron = "${cron:0 0 0 30 2 *}")
    @RunOnCoordinator
    public void send() {
      ran.add("send");
    }
  }

  class Billing {
    @Autowired Invoices invoices;

    @Scheduled(cron = "${cron:0 0 0 30 2 *}")
    @RunOnCoordinator
    public void bill() {
      ran.add("bill");
      invoices.send();
    }

    @Async
    @Scheduled(cron = "${cron:0 0 0 30 2 *}")
    @RunOnCoordinator
    public void archive() {
      ran.add("archive");
    }

    @RunOnCoordinator(calledOnEveryInstance = true)
    public void report(String month) {
      ran.add("report " + month);
    }
  }

  private ApplicationContextRunner application(String name) {
    return Replicas.named(name)
        .withUserConfiguration(Scheduling.class)
        .withBean("invoices", Invoices.class, Invoices::new)
        .withBean("billing", Billing.class, Billing::new);
  }

  private List<String> runsOf(Consumer<Billing> runner, String... settings) {
    ran.clear();
    application("one-off")
        .withPropertyValues(STARTING)
        .withPropertyValues(settings)
        .run(context -> runner.accept(context.getBean(Billing.class)));
    return List.copyOf(ran);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "memberlist.enabled=false",
        "memberlist.keep-alive=false",
        "cron=-",
        "memberlist.auto-startup=false"
      })
  void theCallsHaveBeenMadeWhenTheContextIsClosed(String setting) {
    assertThat(runsOf(Billing::bill, setting)).containsExactly("bill", "send");
    assertThat(runsOf(Billing::archive, setting)).containsExactly("archive");
    assertThat(runsOf(billing -> billing.report("May"), setting)).containsExactly("report May");
  }

  @Test
  void soHaveThoseOfRunOnceInTheirOrder() {
    application("one-off")
        .withPropertyValues(STARTING)
        .run(context -> {
          var coordinator = context.getBean(MemberlistCoordinator.class);
          coordinator.runOnce("import", Instant.EPOCH, () -> ran.add("import"));
          coordinator.runOnce("invoice", Instant.EPOCH, () -> ran.add("invoice"));
        });

    assertThat(ran).containsExactly("import", "invoice");
  }

  @Test
  void minMembersHoldsForThemToo() {
    assertThat(runsOf(Billing::bill, "memberlist.coordinator.min-members=2")).isEmpty();
  }

  @Test
  void aWebApplicationDoesNotBeginAJobAsItStops() {
    new WebApplicationContextRunner()
        .withConfiguration(Replicas.STARTER)
        .withPropertyValues(Replicas.settings("web"))
        .withPropertyValues(STARTING)
        .withBean(Invoices.class, Invoices::new)
        .run(context -> context.getBean(Invoices.class).send());

    assertThat(ran).isEmpty();
  }

  @Test
  void aCallGoesToAnInstanceThatHasBeenSeenWithTheJob() {
    application("service")
        .run(service -> {
          Replicas.awaitCoordinator("service", service);
          application("one-off")
              .withPropertyValues(STARTING, Replicas.seeds(service), "cron=-")
              .run(oneOff -> {
                Replicas.awaitCoordinator("service", oneOff);
                oneOff.getBean(Invoices.class).send();
              });

          var coordinator = service.getBean(MemberlistCoordinator.class);
          await(() ->
              coordinator.jobs().stream()
                  .map(Job::lastRun)
                  .anyMatch(run -> run != null && run.instance().equals("service")));
        });

    assertThat(ran).containsExactly("send");
  }
}
