package io.memberlist.spring.internal.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import io.memberlist.Memberlist;
import io.memberlist.Problem;
import io.memberlist.cluster.Job;
import io.memberlist.cluster.Ownership;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.autoconfigure.SeedProvider;
import io.memberlist.spring.cluster.RunOnCoordinator;
import io.memberlist.spring.internal.ownership.MemberlistOwnershipAutoConfiguration;
import io.memberlist.spring.internal.status.FeatureStatus;
import io.memberlist.spring.internal.status.JobStatus;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.config.ScheduledTask;

/** Which instance of a Spring application runs a job, and what it tells of that. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("sockets")
class JobPlacementTest {

  private static final Duration LONG = Duration.ofSeconds(30);

  private final List<String> ran = new CopyOnWriteArrayList<>();

  @EnableScheduling
  static class Scheduling {}

  class Mail {
    private final String instance;

    Mail(String instance) {
      this.instance = instance;
    }

    @Scheduled(cron = "${mail:* * * * * *}")
    @RunOnCoordinator(name = "mail")
    public void send() {
      ran.add(instance);
    }
  }

  private ApplicationContextRunner instance(String name, String... properties) {
    return new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                MemberlistAutoConfiguration.class,
                MemberlistCoordinatorAutoConfiguration.class,
                MemberlistOwnershipAutoConfiguration.class))
        .withPropertyValues(
            "memberlist.name=" + name,
            "memberlist.bind-addr=127.0.0.1",
            "memberlist.bind-port=0",
            "memberlist.leave.propagation-delay=0",
            "memberlist.coordinator.settle-time=0")
        .withPropertyValues(properties)
        .withBean(Scheduling.class)
        .withBean(SimpleMeterRegistry.class)
        .withBean(ApplicationAvailabilityBean.class);
  }

  private ApplicationContextRunner withMail(String name, String... properties) {
    return instance(name, properties).withBean("sender", Mail.class, () -> new Mail(name));
  }

  private static String[] joining(ApplicationContext other) {
    return new String[] {
      "memberlist.join.seeds=" + other.getBean(Memberlist.class).localNode().addressText(),
      "memberlist.join.fail-fast=true"
    };
  }

  private static NodeCoordinator coordinator(ApplicationContext context) {
    return context.getBean(NodeCoordinator.class);
  }

  private static List<JobStatus> jobs(ConfigurableApplicationContext context) {
    return FeatureStatus.ofAll(context.getBeanFactory()).stream()
        .flatMap(each -> each.jobs().stream())
        .toList();
  }

  private static long runs(ApplicationContext context, String job, String outcome) {
    return context
        .getBean(MeterRegistry.class)
        .get("memberlist.job.runs")
        .tags("job.name", job, "outcome", outcome)
        .timer()
        .count();
  }

  private void awaitRunOn(String instance) {
    ran.clear();
    await().atMost(LONG).until(() -> ran.contains(instance));
  }

  @Tag("long")
  @Test
  void aJobRunsWhereItIsScheduledAndAllKnowItsLastRun() {
    withMail("web", "mail=-")
        .run(web ->
            withMail("worker", joining(web))
                .run(worker -> {
                  await()
                      .atMost(LONG)
                      .until(() -> jobs(web).stream().anyMatch(job -> job.lastRun() != null));
                  await().atMost(LONG).until(() -> runs(worker, "mail", "success") > 0);

                  assertThat(ran).containsOnly("worker");
                  assertThat(jobs(web))
                      .singleElement()
                      .returns("mail", JobStatus::name)
                      .returns("cron * * * * * *", JobStatus::schedule)
                      .returns("worker", job -> job.lastRun().instance());
                  await().atMost(LONG).until(coordinator(web)::isCoordinator);
                }));
  }

  @Tag("long")
  @Test
  void aJobLeavesAnInstanceThatIsNotReadyOrHasLostItsBean() {
    withMail("blue")
        .run(blue ->
            withMail("green", joining(blue))
                .run(green -> {
                  AvailabilityChangeEvent.publish(blue, ReadinessState.REFUSING_TRAFFIC);
                  await()
                      .atMost(LONG)
                      .until(() -> coordinator(blue).current().equals(Optional.of("green")));
                  awaitRunOn("green");

                  ((BeanDefinitionRegistry) green.getBeanFactory()).removeBeanDefinition("sender");
                  awaitRunOn("blue");
                }));
  }

  @AutoConfiguration(after = MemberlistCoordinatorAutoConfiguration.class)
  @EnableAsync
  static class AsyncLibrary {}

  class Export {
    @Async
    @Scheduled(cron = "${export}")
    @RunOnCoordinator
    public void export() {
      ran.add("export");
    }
  }

  private ApplicationContextRunner withLibrary(String name, String... properties) {
    return instance(name, properties)
        .withConfiguration(AutoConfigurations.of(AsyncLibrary.class))
        .withBean(Export.class, Export::new);
  }

  @Tag("long")
  @Test
  void anAsyncJobOfAWorkerRunsAlthoughOnlyALibraryEnablesAsync(CapturedOutput output) {
    withLibrary("web", "export=-")
        .run(web -> {
          await().atMost(LONG).until(coordinator(web)::isCoordinator);
          withLibrary("worker", joining(web))
              .withPropertyValues("export=* * * * * *")
              .run(worker -> {
                await()
                    .atMost(LONG)
                    .until(() -> coordinator(worker).current().equals(Optional.of("web")));
                awaitRunOn("export");
                assertThat(output).doesNotContain("cannot tell");
              });
        });
  }

  @Tag("long")
  @Test
  void aJobLeavesAnInstanceThatCancelsItAndReturnsWhenItIsScheduledAgain() {
    withMail("blue")
        .run(blue ->
            withMail("green", joining(blue))
                .run(green -> {
                  var scheduling = blue.getBean(ScheduledAnnotationBeanPostProcessor.class);
                  awaitRunOn("blue");

                  scheduling.getScheduledTasks().forEach(ScheduledTask::cancel);
                  awaitRunOn("green");

                  scheduling.postProcessAfterInitialization(blue.getBean("sender"), "sender");
                  awaitRunOn("blue");
                }));
  }

  /** Has one thread, which {@link #free} keeps busy. */
  static class BusyScheduler extends ThreadPoolTaskScheduler {
    private static final long serialVersionUID = 1L;
    final transient CompletableFuture<Boolean> free = new CompletableFuture<>();
    final transient CompletableFuture<Boolean> lateRunWaits = new CompletableFuture<>();

    @Override
    public ScheduledFuture<?> schedule(Runnable task, Instant start) {
      execute(free::join);
      var future = super.schedule(task, start);
      lateRunWaits.complete(true);
      return future;
    }
  }

  @Test
  void aLateRunDoesNotReachABeanThatWasDestroyedMeanwhile() {
    instance("a", "memberlist.auto-startup=false")
        .withBean(BusyScheduler.class)
        .withBean("daily", Daily.class, Daily::new)
        .run(context -> {
          var scheduler = context.getBean(BusyScheduler.class);
          var election = coordinator(context).election().orElseThrow().election();
          await().atMost(LONG).until(() -> election.keepsCall("daily.run"));
          context.getBean(Memberlist.class).start();
          await().atMost(LONG).until(scheduler.lateRunWaits::isDone);

          ((BeanDefinitionRegistry) context.getBeanFactory()).removeBeanDefinition("daily");
          scheduler.free.complete(true);

          await().atMost(LONG).until(() -> !election.isBusy());
          assertThat(ran).doesNotContain("daily");
          assertThat(coordinator(context).skipped()).isOne();
        });
  }

  class Daily {
    @Scheduled(fixedDelay = 1, timeUnit = TimeUnit.DAYS)
    @RunOnCoordinator
    public void run() {
      ran.add("daily");
    }

    @Scheduled(fixedDelay = 1, timeUnit = TimeUnit.DAYS, initialDelay = 0)
    public void unguarded() {
      ran.add("started");
    }
  }

  @Tag("long")
  @Test
  void aPeriodicCallBesideAnotherRunnerIsMadeWhenThatStops() {
    instance("old")
        .run(old -> {
          var election = coordinator(old).election().orElseThrow();
          election.addJob("daily.run", "fixedDelay PT24H");
          instance("new", joining(old))
              .withPropertyValues("memberlist.coordinator.settle-time=1h")
              .withBean("daily", Daily.class, Daily::new)
              .run(next -> {
                await()
                    .atMost(LONG)
                    .until(() ->
                        ran.contains("started") && "old".equals(jobs(next).get(0).instance()));
                assertThat(ran).doesNotContain("daily");

                old.getSourceApplicationContext().close();

                await().atMost(LONG).until(() -> ran.contains("daily"));
              });
        });
  }

  @Test
  void aJobThatIsNamedAtRunTimeRunsOnceAndSharesItsTag() {
    var due = Instant.now();
    instance("a")
        .run(context -> {
          var coordinator = coordinator(context);
          await().atMost(LONG).until(coordinator::isCoordinator);
          for (var tenant : List.of("acme", "acme", "globex")) {
            coordinator.runOnce("export " + tenant, due, () -> ran.add(tenant));
          }

          await()
              .atMost(LONG)
              .ignoreExceptions()
              .until(() -> runs(context, "other", "success") == 2);
          assertThat(ran).containsExactlyInAnyOrder("acme", "globex");
          assertThat(coordinator.jobs())
              .map(Job::name)
              .containsExactly("export acme", "export globex");
        });
  }

  static class Failing {
    @Scheduled(cron = "* * * * * *")
    @RunOnCoordinator
    public void run() {
      throw new IllegalStateException("secret");
    }
  }

  @Tag("long")
  @Test
  void aJobThatKeepsFailingIsCountedAndOverdue() {
    instance("a", "memberlist.standalone=true")
        .withBean("failing", Failing.class)
        .run(context -> {
          assertThatIllegalStateException().isThrownBy(context.getBean(Failing.class)::run);

          assertThat(runs(context, "failing.run", "failure")).isPositive();
          assertThat(runs(context, "failing.run", "success")).isZero();
          assertThat(jobs(context).get(0).lastRun().exceptionType())
              .isEqualTo("java.lang.IllegalStateException");
          var overdue = context.getBean(MeterRegistry.class).get("memberlist.job.overdue").gauge();
          await().atMost(LONG).until(() -> overdue.value() > 0);
        });
  }

  @Test
  void twoJobsOfOneNameFailTheStart() {
    withMail("a")
        .withBean("copy", Mail.class, () -> new Mail("copy"))
        .run(context ->
            assertThat(context)
                .getFailure()
                .rootCause()
                .hasMessageContainingAll("sender.send()", "copy.send()", "'mail'"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"memberlist.standalone=true", "memberlist.test.alone=true"})
  void anInstanceThatStartsAloneRunsWhatIsCalledAndOwnsAllKeys(String alone) {
    withMail(
            "a",
            alone,
            "mail=0 0 0 1 1 *",
            "memberlist.coordinator.settle-time=1h",
            "memberlist.coordinator.min-members=2")
        .run(context -> {
          context.getBean(Mail.class).send();
          var ownership = context.getBean(Ownership.class);

          assertThat(ran).containsExactly("a");
          assertThat(coordinator(context).isCoordinator()).isTrue();
          assertThat(ownership.isMine("acme")).isTrue();
          assertThat(ownership.shards("outbox", 16).mine()).hasSize(16);

          AvailabilityChangeEvent.publish(
              context.getSourceApplicationContext(), ReadinessState.REFUSING_TRAFFIC);
          assertThat(ownership.isMine("acme")).isFalse();
        });
  }

  @Tag("long")
  @Test
  void itSharesTheKeysWithAnInstanceThatJoinsIt() {
    instance("a", "memberlist.test.alone=true")
        .run(a -> {
          var first = a.getBean(Ownership.class).shards("outbox", 16);
          instance("b", joining(a))
              .run(b -> {
                var second = b.getBean(Ownership.class).shards("outbox", 16);
                await().atMost(LONG).until(() -> second.mine().size() == 8);
                assertThat(first.mine()).doesNotContainAnyElementsOf(second.mine());
              });
        });
  }

  /** Names the instance itself while it is up, and otherwise fails or names nobody. */
  static class Registry implements SeedProvider {
    @Autowired ObjectProvider<Memberlist> node;
    final AtomicInteger calls = new AtomicInteger();
    private final boolean fails;
    volatile boolean up;

    Registry(boolean up, boolean fails) {
      this.up = up;
      this.fails = fails;
    }

    @Override
    public List<String> seeds() {
      calls.incrementAndGet();
      if (!up && fails) {
        throw new IllegalStateException("the registry does not answer");
      }
      return up ? List.of(node.getObject().localNode().addressText()) : List.of();
    }
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({"true, false", "false, false", "true, true"})
  void aProviderThatGivesNoSeedsKeepsTheInstanceFromAnyDuty(boolean fails, boolean besideAnother) {
    var registry = new Registry(false, fails);
    var runner =
        withMail("a", "memberlist.coordinator.settle-time=500ms", "memberlist.trusted-network=true")
            .withBean("registry", Registry.class, () -> registry);
    if (besideAnother) {
      runner = runner.withBean("other", Registry.class, () -> new Registry(true, false));
    }
    runner.run(context -> {
      var election = coordinator(context).election().orElseThrow().election();
      int before = registry.calls.get();
      await().atMost(LONG).until(() -> registry.calls.get() > before + 1);
      assertThat(election.awaitsJoin()).isTrue();
      assertThat(coordinator(context).isCoordinator()).isFalse();
      assertThat(ran).isEmpty();

      registry.up = true;
      awaitRunOn("a");
    });
  }

  @Test
  void anInstanceThatCannotJoinSaysWhatFollows(CapturedOutput output) {
    instance("other", "memberlist.label=other")
        .run(other ->
            instance("a", joining(other)[0])
                .run(context -> {
                  await()
                      .atMost(LONG)
                      .until(() -> output.toString().contains("sees no other members"));

                  assertThat(FeatureStatus.problemsOfAll(context.getBeanFactory()))
                      .singleElement()
                      .returns(Problem.Code.NOT_JOINED, Problem::code)
                      .extracting(Problem::text)
                      .asString()
                      .contains("@RunOnCoordinator jobs", "min-members", "Ownership");
                }));
  }

  @Test
  void namesThatDifferOnlyInCaseAreOneApplication() {
    withMail("a", "spring.application.name=Shop")
        .run(a ->
            withMail("b", joining(a))
                .withPropertyValues("spring.application.name=shop")
                .run(b ->
                    await()
                        .atMost(LONG)
                        .until(() -> coordinator(b).current().equals(Optional.of("a")))));
  }
}
