package io.memberlist.spring.test;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextPausedEvent;

/**
 * Heals the network and restarts the peers when Spring pauses a cached context. The node joins them
 * as soon as the context resumes, which is before the next test restores the cluster.
 */
final class PausedClusterListener
    implements ApplicationListener<ContextPausedEvent>, AopInfrastructureBean {

  private final TestCluster cluster;

  PausedClusterListener(TestCluster cluster) {
    this.cluster = cluster;
  }

  @Override
  public void onApplicationEvent(ContextPausedEvent event) {
    cluster.makeJoinable();
  }

  /** Returns false: a pool could deliver the event after the context has resumed. */
  @Override
  public boolean supportsAsyncExecution() {
    return false;
  }
}
