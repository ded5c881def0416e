package io.memberlist.spring.internal.jobs;

import static io.memberlist.cluster.RunNowException.Reason.NO_INSTANCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;
import static org.awaitility.Awaitility.await;

import io.memberlist.cluster.Job;
import io.memberlist.cluster.RunNowException;
import io.memberlist.spring.cluster.MemberlistCoordinator;
import io.memberlist.spring.cluster.RunOnCoordinator;
import io.memberlist.spring.test.TestApplication;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.context.scope.refresh.RefreshScope;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Scope;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;
import reactor.core.publisher.Mono;

/** A worker has the jobs, and a web instance without any guarded method starts them. */
@Tag("long")
@ExtendWith(OutputCaptureExtension.class)
@Tag("sockets")
class RunNowTest {

  private static final String YEARLY = "0 0 2 1 1 *";

  private static final Duration LONG = Duration.ofSeconds(30);

  private static TestApplication worker;
  private static TestApplication web;

  @EnableScheduling
  @EnableAsync
  static class Jobs {
    private final Map<String, AtomicInteger> runs = new ConcurrentHashMap<>();
    private final CountDownLatch mayEnd = new CountDownLatch(1);

    public AtomicInteger runs(String job) {
      return runs.computeIfAbsent(job, name -> new AtomicInteger());
    }

    public void letSlowEnd() {
      mayEnd.countDown();
    }

    @Scheduled(cron = YEARLY)
    @RunOnCoordinator(name = "plain")
    public void plain() {
      runs("plain").incrementAndGet();
    }

    @Async
    @Scheduled(fixedDelay = 1_000_000, initialDelay = 1_000_000)
    @RunOnCoordinator(name = "async")
    public void async() {
      runs("async").incrementAndGet();
    }

    @Scheduled(cron = YEARLY)
    @RunOnCoordinator(name = "reactive")
    public Mono<Void> reactive() {
      return Mono.delay(Duration.ofMillis(1))
          .doOnNext(tick -> runs("reactive").incrementAndGet())
          .then();
    }

    @Scheduled(cron = YEARLY)
    @RunOnCoordinator(name = "failing")
    public void failing() {
      throw new ArithmeticException();
    }

    @Scheduled(cron = "-")
    @RunOnCoordinator(name = "off")
    public void off() {}

    @Scheduled(cron = YEARLY)
    @RunOnCoordinator(name = "slow")
    public void slow() throws InterruptedException {
      runs("slow").incrementAndGet();
      mayEnd.await();
    }
  }

  @BeforeAll
  static void start() {
    worker = worker();
    web = beside(worker, "management.endpoint.memberlist.access=unrestricted");
  }

  private static TestApplication worker() {
    var started =
        TestApplication.startLean(
            List.of(Jobs.class), "memberlist.name=worker", "memberlist.coordinator.settle-time=0");
    await().atMost(LONG).until(coordinator(started)::isCoordinator);
    return started;
  }

  private static TestApplication beside(TestApplication other, String more) {
    return TestApplication.startLean(
        "memberlist.name=web",
        "memberlist.join.seeds=" + other.seed(),
        "memberlist.join.fail-fast=true",
        more);
  }

  @AfterAll
  static void stop() {
    web.close();
    worker.close();
  }

  private static MemberlistCoordinator coordinator(TestApplication application) {
    return application.context().getBean(MemberlistCoordinator.class);
  }

  private static Jobs jobs(TestApplication application) {
    return application.context().getBean(Jobs.class);
  }

  private static RunNowException failureOf(CompletableFuture<Job.Run> call) {
    return (RunNowException) call.handle((run, failure) -> failure).join();
  }

  @ParameterizedTest
  @ValueSource(strings = {"plain", "async", "reactive"})
  void eachCallRunsTheJobOnceFromEitherInstance(String job) {
    for (var caller : List.of(web, worker, web)) {
      int before = jobs(worker).runs(job).get();

      var run = coordinator(caller).runNow(job).join();

      assertThat(run).returns("worker", Job.Run::instance).returns(null, Job.Run::exceptionType);
      assertThat(jobs(worker).runs(job)).hasValue(before + 1);
      assertThat(coordinator(worker).jobs()).extracting(Job::lastRun).contains(run);
    }
  }

  @Test
  void theEndpointGivesTheOutcomeOrTheReason() {
    var failed = web.post("/actuator/memberlist/jobs/failing", "{}");
    assertThat(failed.status()).isEqualTo(200);
    assertThat(failed.text()).contains("\"FAILED\"", "\"worker\"", "java.lang.ArithmeticException");

    assertThat(web.post("/actuator/memberlist/jobs/unknown", "{}").status()).isEqualTo(404);

    var slow = web.post("/actuator/memberlist/jobs/slow", "{\"timeout\": \"1ms\"}");
    assertThat(slow.status()).isEqualTo(202);
    await().atMost(LONG).until(() -> jobs(worker).runs("slow").get() == 1);
    var again = web.post("/actuator/memberlist/jobs/slow", "{}");
    jobs(worker).letSlowEnd();
    assertThat(again.status()).isEqualTo(409);
    assertThat(again.text()).contains("already running on worker");
  }

  @Test
  void theOperationIsOffByDefault() {
    int before = jobs(worker).runs("plain").get();

    assertThat(worker.post("/actuator/memberlist/jobs/plain", "{}").status()).isEqualTo(405);
    assertThat(jobs(worker).runs("plain")).hasValue(before);
  }

  @Test
  void aStandaloneInstanceRunsItAtOnceAndOneAtATime(CapturedOutput output) {
    try (var alone =
        TestApplication.startWithoutWeb(List.of(Jobs.class), "memberlist.standalone=true")) {
      var first = coordinator(alone).runNow("slow");
      var second = failureOf(coordinator(alone).runNow("slow"));
      jobs(alone).letSlowEnd();

      assertThat(first.join().exceptionType()).isNull();
      assertThat(second.reason()).isEqualTo(RunNowException.Reason.ALREADY_RUNNING);
      assertThat(failureOf(coordinator(alone).runNow("unknown")).reason())
          .isEqualTo(RunNowException.Reason.UNKNOWN_JOB);
      assertThat(output).containsPattern("INFO.*runNow failed: The job 'slow' is already running");
    }
  }

  @Test
  void aRefusalIsLoggedButNotForEveryCall(CapturedOutput output) {
    var calls = Stream.generate(() -> coordinator(web).runNow("biling")).limit(30).toList();
    calls.forEach(RunNowTest::failureOf);

    assertThat(output.toString())
        .containsPattern("WARN.*runNow failed: .*'biling'")
        .containsOnlyOnce("'biling'");
    assertThatNullPointerException().isThrownBy(() -> coordinator(web).runNow(null));
  }

  @Test
  void aJobWhoseScheduleIsSwitchedOffIsUnknownAndTheMessageSaysWhy() {
    var refusal = failureOf(coordinator(worker).runNow("off"));

    assertThat(refusal.reason()).isEqualTo(RunNowException.Reason.UNKNOWN_JOB);
    assertThat(refusal).hasMessageContainingAll("'off'", "switched off", "never matches");
  }

  /** Stops in the phase before the scheduler's, or in the one after it. */
  private record Step(int phase, Runnable action) implements SmartLifecycle {
    @Override
    public void start() {}

    @Override
    public void stop() {
      action.run();
    }

    @Override
    public boolean isRunning() {
      return true;
    }

    @Override
    public int getPhase() {
      return ExecutorConfigurationSupport.DEFAULT_PHASE + phase;
    }
  }

  @Test
  void aStopWaitsForItInTheSchedulersPhaseAlthoughTheHandOverHasGivenUp() {
    var app =
        TestApplication.startWithoutWeb(
            List.of(Jobs.class),
            "memberlist.standalone=true",
            "memberlist.coordinator.hand-over-timeout=0");
    var jobs = jobs(app);
    var coordinator = coordinator(app);
    var unused = coordinator.runNow("slow");
    await().atMost(LONG).until(() -> jobs.runs("slow").get() == 1);
    var phaseIsNext = new AtomicBoolean();
    var ranAfterIt = new AtomicBoolean();
    var beans = app.context().getBeanFactory();
    beans.registerSingleton("before", new Step(1, () -> phaseIsNext.set(true)));
    beans.registerSingleton("after", new Step(-1, () -> ranAfterIt.set(true)));

    var closer = new Thread(app::close);
    closer.start();
    await()
        .atMost(LONG)
        .until(() ->
            ranAfterIt.get()
                || (phaseIsNext.get() && closer.getState() == Thread.State.TIMED_WAITING));
    boolean waited = !ranAfterIt.get();
    jobs.letSlowEnd();

    assertThat(waited).isTrue();
    await().atMost(Duration.ofSeconds(20)).until(() -> !closer.isAlive());
  }

  @EnableScheduling
  static class Scheduling {}

  @Scope("refresh")
  static class Export {
    @Scheduled(cron = "${export.cron}")
    @RunOnCoordinator(name = "export")
    public void run() {}
  }

  private static TestApplication exporting(String name, String cron, String seeds) {
    return TestApplication.start(
        List.of(Scheduling.class, Export.class),
        "spring.main.web-application-type=none",
        "memberlist.coordinator.settle-time=0",
        "memberlist.name=" + name,
        "memberlist.join.seeds=" + seeds,
        "export.cron=" + cron);
  }

  @Test
  void aJobThatAWorkerIsRefreshingIsNotReportedAsSwitchedOff() {
    try (var refreshed = exporting("refreshed", YEARLY, "");
        var caller = exporting("caller", "-", refreshed.seed())) {
      await().until(() -> hasInstance(caller, "export"));

      refreshed.context().getBean(RefreshScope.class).refreshAll();
      await().until(() -> !hasInstance(caller, "export"));

      assertThat(failureOf(coordinator(caller).runNow("export")).reason()).isEqualTo(NO_INSTANCE);
    }
  }

  private static boolean hasInstance(TestApplication application, String job) {
    return coordinator(application).jobs().stream()
        .anyMatch(each -> each.name().equals(job) && each.instance() != null);
  }
}
