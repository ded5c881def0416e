package io.memberlist.spring.internal.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.cluster.ReceivedClusterEvent;
import io.memberlist.spring.cluster.RunOnCoordinator;
import io.memberlist.spring.event.MemberlistEvent;
import io.memberlist.spring.event.NodeEvent;
import io.memberlist.spring.event.NodeFailedEvent;
import io.memberlist.spring.event.NodeJoinedEvent;
import io.memberlist.spring.event.NodeLeftEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** A guarded listener that would lose events when the coordinator changes stops the startup. */
class GuardedListenersTest {

  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  MemberlistAutoConfiguration.class, MemberlistCoordinatorAutoConfiguration.class))
          .withPropertyValues("memberlist.bind-addr=127.0.0.1", "memberlist.auto-startup=false");

  @ClusterEvent("ordered")
  record Ordered(int number) {}

  static class Implemented implements ApplicationListener<NodeLeftEvent> {
    @Override
    @RunOnCoordinator(calledOnEveryInstance = true)
    public void onApplicationEvent(NodeLeftEvent event) {}
  }

  static class Left {
    @EventListener
    @RunOnCoordinator
    public void on(NodeLeftEvent event) {}
  }

  static class AlsoFailed {
    @EventListener({NodeJoinedEvent.class, NodeFailedEvent.class})
    @RunOnCoordinator(calledOnEveryInstance = true)
    public void on() {}
  }

  static class AnyNodeEvent {
    @EventListener
    @RunOnCoordinator
    public void on(NodeEvent event) {}
  }

  static class AnyEvent {
    @EventListener
    @RunOnCoordinator(calledOnEveryInstance = true)
    public void on(MemberlistEvent event) {}
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        Implemented.class,
        Left.class,
        AlsoFailed.class,
        AnyNodeEvent.class,
        AnyEvent.class
      })
  void aListenerOfDeparturesIsRefused(Class<?> bean) {
    assertRefused(bean, "Memberlist.members()");
  }

  static class Orders {
    @EventListener
    @RunOnCoordinator
    public void on(Ordered event) {}
  }

  static class Envelopes {
    @EventListener
    @RunOnCoordinator(calledOnEveryInstance = true)
    public void on(ReceivedClusterEvent<Ordered> event) {}
  }

  static class OnceAfterTheStart {
    @EventListener(Ordered.class)
    @Scheduled(initialDelay = 60_000)
    @RunOnCoordinator(calledOnEveryInstance = true)
    public void on() {}
  }

  @ParameterizedTest
  @ValueSource(classes = {Orders.class, Envelopes.class, OnceAfterTheStart.class})
  void aListenerOfAClusterEventIsRefused(Class<?> bean) {
    assertRefused(bean, "ordinary Spring event");
  }

  private void assertRefused(Class<?> bean, String remedy) {
    runner
        .withBean(bean)
        .run(context ->
            assertThat(context)
                .getFailure()
                .rootCause()
                .hasMessageContainingAll(bean.getSimpleName() + ".on", remedy)
                .hasMessageNotContaining("calledOnEveryInstance"));
  }

  @EnableScheduling
  static class Sound {

    @EventListener
    public void everywhere(NodeLeftEvent event) {}

    @EventListener
    @RunOnCoordinator
    public void joined(NodeJoinedEvent event) {}

    @EventListener({NodeLeftEvent.class, Ordered.class})
    @Scheduled(fixedDelay = 60_000)
    @RunOnCoordinator
    public void compareAlsoAtOnce() {}

    @EventListener({NodeLeftEvent.class, Ordered.class})
    @Scheduled(cron = "0 0 0 1 1 *")
    @RunOnCoordinator(calledOnEveryInstance = true)
    public void compareOnTheCoordinator() {}
  }

  @Test
  void aJobThatRepeatsMayListenToEither() {
    runner.withBean(Sound.class).run(context -> assertThat(context).hasNotFailed());
  }
}
