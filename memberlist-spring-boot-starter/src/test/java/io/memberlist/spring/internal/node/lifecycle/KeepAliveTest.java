package io.memberlist.spring.internal.node.lifecycle;

import static io.memberlist.spring.internal.node.Nodes.await;
import static io.memberlist.spring.internal.node.Nodes.runner;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.internal.node.Nodes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.support.AbstractApplicationContext;

/** An application without a web server lives as long as its context is open. */
@Tag("sockets")
class KeepAliveTest {

  private static boolean keptAlive() {
    return Thread.getAllStackTraces().keySet().stream()
        .anyMatch(thread -> thread.getName().equals("memberlist-keep-alive") && !thread.isDaemon());
  }

  @AfterEach
  void aContextThatIsClosedKeepsNothingAlive() {
    await().until(() -> !keptAlive());
  }

  @Test
  void aMemberKeepsItsApplicationAlive() {
    runner().run(context -> assertThat(keptAlive()).isTrue());
  }

  @Test
  void aContextThatStopsToStartAgainStaysAliveMeanwhile() {
    runner()
        .run(context -> {
          ((AbstractApplicationContext) context.getSourceApplicationContext()).stop();
          assertThat(keptAlive()).isTrue();
        });
  }

  @Test
  void aNodeThatDoesNotRunKeepsNothingAlive() {
    runner()
        .withPropertyValues("memberlist.auto-startup=false")
        .run(context -> assertThat(keptAlive()).isFalse());
  }

  @Test
  void anApplicationThatEndsWithItsWorkSaysSo() {
    runner()
        .withPropertyValues("memberlist.keep-alive=false")
        .run(context -> {
          assertThat(context.getBean(Memberlist.class).status())
              .isEqualTo(Memberlist.Status.RUNNING);
          assertThat(keptAlive()).isFalse();
        });
  }

  @Test
  void aWebServerIsEnough() {
    new WebApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(MemberlistAutoConfiguration.class))
        .withPropertyValues(Nodes.LOOPBACK)
        .run(context -> assertThat(keptAlive()).isFalse());
  }

  @Test
  void aFailedStartKeepsNothingAlive() {
    runner()
        .withBean(Broken.class)
        .run(context -> assertThat(context).getFailure().rootCause().hasMessage("on purpose"));
  }

  /** Starts after the node, and fails. */
  static final class Broken implements SmartLifecycle {
    @Override
    public void start() {
      assertThat(keptAlive()).isTrue();
      throw new IllegalStateException("on purpose");
    }

    @Override
    public void stop() {}

    @Override
    public boolean isRunning() {
      return false;
    }
  }
}
