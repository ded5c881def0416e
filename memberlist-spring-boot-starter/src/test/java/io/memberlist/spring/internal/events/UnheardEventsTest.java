package io.memberlist.spring.internal.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Config;
import io.memberlist.Memberlist;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.cluster.ReceivedClusterEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.event.EventListener;

/** An application does not start with a listener that its events cannot reach. */
@ExtendWith(OutputCaptureExtension.class)
class UnheardEventsTest {

  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  MemberlistAutoConfiguration.class,
                  MemberlistClusterEventsAutoConfiguration.class))
          .withPropertyValues("memberlist.standalone=true");

  /** Two classes of one event. They are inner classes, which no other test's scan finds. */
  @ClusterEvent("shipped")
  final class Shipped {}

  @ClusterEvent("shipped")
  final class Sent {}

  static class Billing {
    @EventListener
    void on(Shipped event) {}

    @EventListener
    void again(ReceivedClusterEvent<Shipped> event) {}
  }

  interface Mailing {
    @EventListener
    default void on(Sent event) {}
  }

  static class Post implements Mailing {}

  static class Mail extends Post {}

  static class Local {
    @EventListener
    void on(String event) {}
  }

  @Test
  void twoTypesWithOneNameStopTheStartup() {
    runner
        .withBean(Billing.class)
        .withBean(Mail.class)
        .run(context ->
            assertThat(context)
                .getFailure()
                .hasMessageContainingAll(
                    "'shipped'", Shipped.class.getName(), Sent.class.getName(), "its own name"));
  }

  @Test
  void aNamesakeWithoutAListenerOrOutsideTheBasePackagesDoesNot() {
    var billing = runner.withBean(Billing.class);

    billing.run(context -> assertThat(context).hasNotFailed());
    billing
        .withBean(Mail.class)
        .withPropertyValues("memberlist.cluster-events.base-packages=org.example")
        .run(context -> assertThat(context).hasNotFailed());
  }

  @Test
  void listenersOfOtherEventsCreateNoRegistry() {
    runner
        .withBean(Local.class)
        .run(context ->
            assertThat(context.getBeanFactory().getSingletonNames())
                .doesNotContain(MemberlistClusterEventsAutoConfiguration.TYPES));
  }

  @Test
  void aChannelThatCannotBeOpenedStopsOnlyAnApplicationThatListens(CapturedOutput output) {
    var taken = runner.withBean(Memberlist.class, UnheardEventsTest::nodeWithOpenChannel);

    taken.withBean(Local.class).run(context -> assertThat(context).hasNotFailed());
    taken
        .withBean(Billing.class)
        .run(context ->
            assertThat(context)
                .getFailure()
                .hasMessageContainingAll("cannot receive", "already open", "parent context"));

    assertThat(output).containsOnlyOnce("neither sent nor received");
  }

  private static Memberlist nodeWithOpenChannel() {
    var node = Memberlist.of(Config.local().name("own").bindAddr("127.0.0.1").bindPort(0).build());
    node.channel(EventChannel.NAME, ChannelHandler.NONE);
    return node;
  }
}
