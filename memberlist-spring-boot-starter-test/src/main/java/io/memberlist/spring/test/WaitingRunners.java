package io.memberlist.spring.test;

import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.boot.context.event.SpringApplicationEvent;
import org.springframework.context.ApplicationListener;

/** Lets virtual time pass while a runner waits for answers, which is before any test has begun. */
final class WaitingRunners
    implements ApplicationListener<SpringApplicationEvent>, AopInfrastructureBean {

  private final TestCluster cluster;
  private @Nullable AutoCloseable waiting;

  WaitingRunners(TestCluster cluster) {
    this.cluster = cluster;
  }

  /** The event after the start is that the application is ready, or has failed. */
  @Override
  public void onApplicationEvent(SpringApplicationEvent event) {
    var ended = waiting;
    waiting =
        event instanceof ApplicationStartedEvent ? cluster.virtual().advanceWhileWaiting() : null;
    try {
      if (ended != null) {
        ended.close();
      }
    } catch (Exception e) {
      throw new IllegalStateException("a node failed while the runners ran", e);
    }
  }
}
