package io.memberlist.spring.internal.jobs;

import io.memberlist.cluster.internal.coordinator.Election;
import io.memberlist.spring.internal.node.access.Phases;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;

/**
 * Tells the election when Spring has stopped waiting for running jobs. It destroys the beans next,
 * which interrupts the scheduler's threads and closes what the jobs use.
 */
final class Interruption implements SmartLifecycle {

  private static final String BEAN_NAME = "memberlistJobsInterruption";

  // Transient, so that a JSON mapper that reads fields does not reach the encryption keys.
  private final transient ConfigurableApplicationContext context;
  private final transient Election election;

  private Interruption(ConfigurableApplicationContext context, Election election) {
    this.context = context;
    this.election = election;
  }

  /** Registers the bean, unless another coordinator already has. */
  static void register(ConfigurableApplicationContext context, Election election) {
    var beans = context.getBeanFactory();
    if (!beans.containsSingleton(BEAN_NAME)) {
      beans.registerSingleton(BEAN_NAME, new Interruption(context, election));
    }
  }

  @Override
  public int getPhase() {
    return Phases.LAST;
  }

  @Override
  public boolean isRunning() {
    return true;
  }

  @Override
  public void start() {}

  @Override
  public void stop() {
    if (context.isClosed()) {
      election.expectInterrupts();
    }
  }
}
