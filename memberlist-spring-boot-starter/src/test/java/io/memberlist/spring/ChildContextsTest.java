package io.memberlist.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.memberlist.Config;
import io.memberlist.Memberlist;
import io.memberlist.cluster.Job;
import io.memberlist.cluster.Ownership;
import io.memberlist.cluster.request.Answer;
import io.memberlist.cluster.request.Answer.Failure;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.cluster.MemberlistCoordinator;
import io.memberlist.spring.cluster.RunOnCoordinator;
import io.memberlist.spring.internal.events.MemberlistClusterEventsAutoConfiguration;
import io.memberlist.spring.internal.jobs.MemberlistCoordinatorAutoConfiguration;
import io.memberlist.spring.internal.ownership.MemberlistOwnershipAutoConfiguration;
import io.memberlist.spring.internal.request.MemberlistRequestsAutoConfiguration;
import io.memberlist.spring.request.ClusterRequest;
import io.memberlist.spring.request.ClusterRequestHandler;
import io.memberlist.spring.request.ClusterRequests;
import io.memberlist.spring.request.Question;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.MapPropertySource;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** A parent context and its children share one node, with its requests and its coordinator. */
@Tag("sockets")
class ChildContextsTest {

  private static final String YEARLY = "0 0 2 1 1 *";

  private final ApplicationContextRunner any =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  MemberlistAutoConfiguration.class,
                  MemberlistClusterEventsAutoConfiguration.class,
                  MemberlistCoordinatorAutoConfiguration.class,
                  MemberlistOwnershipAutoConfiguration.class,
                  MemberlistRequestsAutoConfiguration.class));
  private final ApplicationContextRunner root =
      any.withPropertyValues(
          "spring.application.name=shop",
          "memberlist.bind-addr=127.0.0.1",
          "memberlist.bind-port=0",
          "memberlist.leave.propagation-delay=0",
          "memberlist.coordinator.settle-time=0",
          "memberlist.ownership.takeover-delay=0",
          "memberlist.requests.timeout=30s");

  @ClusterRequest("core")
  record AskCore() implements Question<String> {}

  @ClusterRequest("web")
  record AskWeb() implements Question<String> {}

  static class Core {
    @ClusterRequestHandler
    String answer(AskCore request) {
      return "core";
    }
  }

  static class Web {
    @ClusterRequestHandler
    String answer(AskWeb request) {
      return "web";
    }
  }

  private ApplicationContextRunner childOf(ApplicationContext parent) {
    return any.withParent(parent);
  }

  /** The runner's own properties would land in a source that the child shares with its parent. */
  private static ApplicationContextInitializer<ConfigurableApplicationContext> switchOff(
      String name) {
    var own = new MapPropertySource("child", Map.of(name, false));
    return child -> child.getEnvironment().getPropertySources().addFirst(own);
  }

  /** Returns the value of the answer, or the cause of its failure. */
  private static Object ask(ApplicationContext context, Question<String> request) {
    var self = context.getBean(Memberlist.class).localNode();
    return switch (context.getBean(ClusterRequests.class).ask(self, request).join()) {
      case Answer.Value<String> value -> value.value();
      case Failure<String> failure -> failure.cause();
      case Answer.Missing<String> missing -> missing.cause();
    };
  }

  @Test
  void aChildAnswersWhileItLivesAndCanStartAgain() {
    root.withBean(Core.class)
        .run(parent -> {
          for (int i = 0; i < 2; i++) {
            childOf(parent)
                .withBean(Web.class)
                .run(child -> {
                  assertThat(ask(child, new AskCore())).isEqualTo("core");
                  assertThat(ask(parent, new AskWeb())).isEqualTo("web");
                });
            assertThat(ask(parent, new AskWeb())).isEqualTo(Failure.Cause.NO_HANDLER);
            assertThat(ask(parent, new AskCore())).isEqualTo("core");
          }
        });
  }

  @Test
  void aChildAnswersIfItsParentUsesNoRequests() {
    root.run(parent ->
        childOf(parent)
            .withBean(Web.class)
            .run(child -> assertThat(ask(child, new AskWeb())).isEqualTo("web")));
  }

  @Test
  void siblingsAndGrandchildrenAnswerEachOther() {
    root.run(parent ->
        childOf(parent)
            .withBean(Core.class)
            .run(first -> {
              childOf(parent)
                  .withBean(Web.class)
                  .run(second -> {
                    assertThat(ask(first, new AskWeb())).isEqualTo("web");
                    childOf(second)
                        .run(third -> assertThat(ask(third, new AskCore())).isEqualTo("core"));
                  });
              assertThat(ask(first, new AskCore())).isEqualTo("core");
            }));
  }

  @Test
  void aChildThatOnlyAsksFindsTheOwnersOfItsParent() {
    root.withBean(Core.class)
        .run(parent -> {
          var ownership = parent.getBean(Ownership.class);
          parent.publishEvent(
              new AvailabilityChangeEvent<>(
                  parent.getSourceApplicationContext(), ReadinessState.ACCEPTING_TRAFFIC));
          await().until(() -> ownership.isMine("key"));

          childOf(parent)
              .run(child ->
                  assertThat(
                          child
                              .getBean(ClusterRequests.class)
                              .askOwner("key", new AskCore())
                              .join())
                      .isInstanceOf(Answer.Value.class));
        });
  }

  @Test
  void theHandlersOfAChildAreGoneBeforeItsBeans() {
    var answer = new AtomicReference<Object>();
    root.run(parent ->
        childOf(parent)
            .withBean(Web.class)
            .run(child ->
                ((DefaultListableBeanFactory) child.getBeanFactory())
                    .registerDisposableBean("first", () -> answer.set(ask(parent, new AskWeb())))));

    assertThat(answer).hasValue(Failure.Cause.NO_HANDLER);
  }

  @Test
  void aChildWithTheHandlerOfItsParentIsRefusedAndLeavesNothingBehind() {
    root.withBean("inParent", Core.class)
        .run(parent -> {
          childOf(parent)
              .withBean(Web.class)
              .withBean("inChild", Core.class)
              .run(child ->
                  assertThat(child)
                      .getFailure()
                      .hasMessageContainingAll(
                          "only one handler", "'inParent'", "'inChild'", "another context"));

          assertThat(ask(parent, new AskCore())).isEqualTo("core");
          assertThat(ask(parent, new AskWeb())).isEqualTo(Failure.Cause.NO_HANDLER);
        });
  }

  @Test
  void aChildMayHaveItsOwnTimeoutButNoOtherLimit() {
    root.run(parent -> {
      var web = childOf(parent).withBean(Web.class);

      web.withPropertyValues("memberlist.requests.timeout=40s")
          .run(child -> assertThat(child).hasNotFailed());
      web.withPropertyValues("memberlist.requests.max-size=2MB")
          .run(child ->
              assertThat(child)
                  .getFailure()
                  .rootCause()
                  .hasMessageContainingAll("memberlist.requests.max-size", "parent"));
    });
  }

  @Test
  void aChildWithAPrimaryNodeOfItsOwnKeepsItsOwnRequests() {
    var config = Config.local().name("own").bindAddr("127.0.0.1").bindPort(0).build();
    root.withBean(Core.class)
        .run(parent ->
            childOf(parent)
                .withBean(Web.class)
                .withBean(
                    "own",
                    Memberlist.class,
                    () -> Memberlist.create(config),
                    bean -> bean.setPrimary(true))
                .run(child -> {
                  assertThat(ask(child, new AskWeb())).isEqualTo("web");
                  assertThat(ask(child, new AskCore())).isEqualTo(Failure.Cause.NO_HANDLER);
                }));
  }

  @ClusterEvent("price-changed")
  record PriceChanged() {}

  static class Prices {
    final AtomicInteger changes = new AtomicInteger();

    @EventListener
    void changed(PriceChanged event) {
      changes.incrementAndGet();
    }
  }

  static class Pages implements ApplicationListener<PayloadApplicationEvent<PriceChanged>> {
    @Override
    public void onApplicationEvent(PayloadApplicationEvent<PriceChanged> event) {}
  }

  static class Audit {
    @EventListener
    void any(Object event) {}
  }

  @Test
  void aListenerOfClusterEventsThatOnlyAChildHasIsRefused() {
    root.run(parent -> {
      for (var listener : List.<Class<?>>of(Prices.class, Pages.class)) {
        var web = childOf(parent).withBean(listener);

        web.run(child ->
            assertThat(child)
                .getFailure()
                .rootCause()
                .hasMessageContainingAll(listener.getName(), "Move them to the parent"));
        web.withInitializer(switchOff("memberlist.cluster-events.enabled"))
            .run(child -> assertThat(child).hasNotFailed());
      }
    });
  }

  @Test
  void aChildPublishesToItsParentAndMayRepeatItsListeners() {
    root.withBean(Prices.class)
        .run(parent ->
            childOf(parent)
                .withBean(Prices.class)
                .withBean(Audit.class)
                .run(child -> {
                  child.getBean(ClusterEventPublisher.class).publish(new PriceChanged());

                  await().until(() -> parent.getBean(Prices.class).changes.get() == 1);
                  assertThat(child.getBean(Prices.class).changes).hasValue(0);
                }));
  }

  @EnableScheduling
  static class CoreJobs {
    @Scheduled(cron = YEARLY)
    @RunOnCoordinator(name = "core")
    public void run() {}

    @Scheduled(cron = "-")
    @RunOnCoordinator(name = "off")
    public void off() {}
  }

  @EnableScheduling
  static class WebJobs {
    private final AtomicInteger runs = new AtomicInteger();

    @Scheduled(cron = YEARLY)
    @RunOnCoordinator(name = "web")
    public void run() {
      runs.incrementAndGet();
    }

    public int runs() {
      return runs.get();
    }
  }

  private static Job.Run runNow(ApplicationContext context, String job) {
    var coordinator = context.getBean(MemberlistCoordinator.class);
    await().until(coordinator::isCoordinator);
    return coordinator.runNow(job).join();
  }

  @Test
  void theJobsOfAChildAreGuardedWhileItLives() {
    root.withBean(CoreJobs.class)
        .run(parent -> {
          for (int i = 0; i < 2; i++) {
            childOf(parent)
                .withBean(WebJobs.class)
                .run(child -> {
                  assertThat(runNow(child, "core").exceptionType()).isNull();
                  runNow(child, "web");
                  assertThat(child.getBean(WebJobs.class).runs()).isOne();
                  assertThatThrownBy(() -> runNow(child, "off"))
                      .hasMessageContaining("switched off");
                });
            assertThatThrownBy(() -> runNow(parent, "web")).hasMessageContaining("'web'");
            assertThat(runNow(parent, "core").exceptionType()).isNull();
          }
        });
  }

  @Test
  void aChildThatIsSwitchedOffHasNoFeaturesAndItsParentKeepsThem() {
    root.withBean(Core.class)
        .withBean(CoreJobs.class)
        .run(parent ->
            childOf(parent)
                .withInitializer(switchOff("memberlist.enabled"))
                .withBean(Web.class)
                .withBean(WebJobs.class)
                .run(child -> {
                  assertThat(ask(parent, new AskWeb())).isEqualTo(Failure.Cause.NO_HANDLER);
                  assertThatThrownBy(() -> runNow(parent, "web")).hasMessageContaining("'web'");

                  assertThat(ask(parent, new AskCore())).isEqualTo("core");
                  assertThat(runNow(parent, "core").exceptionType()).isNull();
                }));
  }

  @Test
  void aChildHasJobsIfItsParentHasNone() {
    root.run(parent ->
        childOf(parent)
            .withBean(WebJobs.class)
            .run(child -> assertThat(runNow(child, "web").exceptionType()).isNull()));
  }

  @Test
  void aChildWithTheJobOfItsParentIsRefusedAndTheParentKeepsIt() {
    root.withBean(WebJobs.class)
        .run(parent -> {
          childOf(parent)
              .withBean(WebJobs.class)
              .run(child ->
                  assertThat(child).getFailure().hasMessageContainingAll("'web'", "two contexts"));

          runNow(parent, "web");
          assertThat(parent.getBean(WebJobs.class).runs()).isOne();
        });
  }
}
