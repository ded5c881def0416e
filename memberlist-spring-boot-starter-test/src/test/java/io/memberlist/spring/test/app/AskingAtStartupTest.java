package io.memberlist.spring.test.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.spring.request.ClusterRequest;
import io.memberlist.spring.request.ClusterRequestHandler;
import io.memberlist.spring.request.ClusterRequests;
import io.memberlist.spring.request.Question;
import io.memberlist.spring.test.AutoConfigureMemberlist;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.ApplicationEventMulticaster;
import org.springframework.context.event.EventListener;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.context.support.GenericApplicationContext;

/** Virtual time passes while the application waits for answers at its start, and no longer. */
class AskingAtStartupTest {

  @ClusterRequest("state")
  record State() implements Question<String> {}

  @AutoConfigureMemberlist
  static class Asking implements ApplicationRunner {
    @Autowired private ClusterRequests requests;
    @Autowired private ApplicationContext context;
    final List<String> answered = new ArrayList<>();

    @ClusterRequestHandler
    String on(State question) {
      return "here";
    }

    /** Neither a child's end nor an early announcement of readiness is the end of the start. */
    @Override
    public void run(ApplicationArguments arguments) throws Exception {
      try (var child = new GenericApplicationContext(context)) {
        child.refresh();
      }
      AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
      ask("runner");
    }

    @EventListener(ApplicationReadyEvent.class)
    void onReady() throws Exception {
      ask("listener");
    }

    private void ask(String asker) throws Exception {
      if (requests.askAll(new State()).get(1, TimeUnit.MINUTES).isComplete()) {
        answered.add(asker);
      }
    }
  }

  /** Stands for a multicaster with a pool whose threads overtake each other. */
  @AutoConfigureMemberlist
  static class LateEvents {
    final Deque<Runnable> deliveries = new ConcurrentLinkedDeque<>();

    @Bean
    ApplicationEventMulticaster applicationEventMulticaster() {
      var multicaster = new SimpleApplicationEventMulticaster();
      multicaster.setTaskExecutor(deliveries::add);
      return multicaster;
    }
  }

  @Test
  void aRunnerAndAListenerOfTheReadyEventGetTheirAnswers() {
    var before = Thread.getAllStackTraces().keySet();
    try (var context = start(Asking.class)) {
      assertThat(context.getBean(Asking.class).answered).containsExactly("runner", "listener");
      awaitTimeStandingStill(before);
    }
  }

  @Test
  void timeStandsStillAfterTheStartInWhateverOrderAPoolDeliversItsEvents() {
    var before = Thread.getAllStackTraces().keySet();
    try (var context = start(LateEvents.class)) {
      context
          .getBean(LateEvents.class)
          .deliveries
          .descendingIterator()
          .forEachRemaining(Runnable::run);

      awaitTimeStandingStill(before);
    }
  }

  private static ConfigurableApplicationContext start(Class<?> configuration) {
    return new SpringApplicationBuilder(TestedApplication.class, configuration)
        .run(
            "--spring.application.name=shop",
            "--memberlist.trusted-network=true",
            "--memberlist.join.fail-fast=true",
            "--memberlist.leave.propagation-delay=0");
  }

  private static void awaitTimeStandingStill(Set<Thread> before) {
    await()
        .untilAsserted(() ->
            assertThat(Thread.getAllStackTraces().keySet())
                .filteredOn(thread -> !before.contains(thread))
                .extracting(Thread::getName)
                .doesNotContain("memberlist-virtual-time"));
  }
}
