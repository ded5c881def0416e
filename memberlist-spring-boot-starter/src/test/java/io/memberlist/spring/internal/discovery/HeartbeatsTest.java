package io.memberlist.spring.internal.discovery;

import static org.awaitility.Awaitility.await;

import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.autoconfigure.MemberlistLifecycle;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;

/** Heartbeats start only if there is a listener, so every kind of listener has to be noticed. */
class HeartbeatsTest {
  private final AtomicBoolean heard = new AtomicBoolean();
  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  MemberlistAutoConfiguration.class, MemberlistInstancesAutoConfiguration.class))
          .withPropertyValues(
              "memberlist.standalone=true",
              "memberlist.auto-startup=false",
              "memberlist.discovery.port=8080",
              "memberlist.discovery.follow-readiness=false");

  class Listener implements ApplicationListener<HeartbeatEvent> {
    @Override
    public void onApplicationEvent(HeartbeatEvent event) {
      heard.set(true);
    }
  }

  private void startAndAwaitHeartbeat(ApplicationContext context) {
    context.getBean(MemberlistLifecycle.class).start();
    await().atMost(Duration.ofSeconds(30)).untilTrue(heard);
  }

  @Test
  void aLazyBeanReceivesThem() {
    runner
        .withBean(Listener.class, Listener::new, bean -> bean.setLazyInit(true))
        .run(this::startAndAwaitHeartbeat);
  }

  @Test
  void aListenerInTheParentContextReceivesThem() {
    new ApplicationContextRunner()
        .withBean(Listener.class, Listener::new)
        .run(parent ->
            runner
                .withParent(parent.getSourceApplicationContext())
                .run(this::startAndAwaitHeartbeat));
  }

  @Test
  void aListenerAddedAfterTheRefreshReceivesThem() {
    runner.run(context -> {
      context.addApplicationListener(new Listener());
      startAndAwaitHeartbeat(context);
    });
  }
}
