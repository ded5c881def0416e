package io.memberlist.spring.internal.node.lifecycle;

import io.memberlist.Memberlist;
import io.memberlist.internal.channel.LateShutdown;
import io.memberlist.spring.internal.node.access.NodeUser;
import io.memberlist.spring.internal.node.access.Phases;
import java.time.Duration;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;

/**
 * Stops the node from calling the application's listeners and handlers when the context closes.
 *
 * <p>Queued messages are delivered right after the web server has stopped, while executors and
 * connections still work. Background work may queue more, so the last lifecycle phase waits for the
 * handlers again, before Spring destroys their beans. The node shuts down after that.
 */
public final class LastLifecycle
    implements SmartLifecycle, ApplicationListener<ContextClosedEvent>, AopInfrastructureBean {

  public static final String BEAN_NAME = "memberlistLastLifecycle";

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.events");

  /** How long to wait for event delegates. A node that shuts down waits just as long. */
  private static final Duration DELEGATE_TIMEOUT = Duration.ofSeconds(3);

  /**
   * The total time to wait for handlers. It is chosen so that leaving and shutting down normally
   * still fit into Docker's 10 s stop timeout.
   */
  private static final Duration BUDGET = Duration.ofSeconds(6);

  /**
   * The part of {@link #BUDGET} that is kept for the last lifecycle phase, even if a stuck handler
   * uses up the rest.
   */
  private static final Duration FOR_LAST_PHASE = Duration.ofSeconds(1);

  private final Memberlist node;
  private final ConfigurableApplicationContext context;
  private final LastDisposable last;
  private final Runnable starting;
  private volatile Duration budget = BUDGET;
  private volatile boolean running;

  /** Creates the bean, which runs {@code starting} before other lifecycle beans start or resume. */
  public LastLifecycle(
      Memberlist node,
      ConfigurableApplicationContext context,
      LastDisposable last,
      Runnable starting) {
    this.node = node;
    this.context = context;
    this.last = last;
    this.starting = starting;
  }

  @Override
  public void start() {
    running = true;
    starting.run();
  }

  /**
   * Keeps the member list current during shutdown. A node that has left gets no gossip, but its
   * application may still call other services by name.
   */
  @Override
  public void onApplicationEvent(ContextClosedEvent event) {
    if (event.getApplicationContext() == context && isNodeStarted()) {
      LateShutdown.keepMembersCurrent(node);
    }
  }

  /** Runs the shutdown steps that must not wait for the application's background work. */
  void afterWebServer() {
    users().forEach(NodeUser::afterWebServer);
    LateShutdown.awaitEventDelegate(node, DELEGATE_TIMEOUT);
    budget = LateShutdown.awaitHandlers(node, BUDGET.minus(FOR_LAST_PHASE)).plus(FOR_LAST_PHASE);
  }

  @Override
  public void stop() {
    running = false;
    if (context.isClosed() && isNodeStarted()) {
      try {
        endCalls();
      } finally {
        last.shutDownAtTheEnd(node);
      }
    }
  }

  private void endCalls() {
    LateShutdown.tellWatchers(node);
    var left = LateShutdown.awaitHandlers(node, budget);
    long end = System.nanoTime() + left.toNanos();
    users().forEach(user -> user.beforeDestruction(Duration.ofNanos(end - System.nanoTime())));
    // Wait again, because handlers may have been called since the first wait.
    if (LateShutdown.awaitHandlers(node, Duration.ofNanos(end - System.nanoTime())).isZero()) {
      giveUp();
    }
  }

  private void giveUp() {
    var busy = LateShutdown.giveUpOnBusyHandlers(node);
    if (!busy.isEmpty()) {
      log.warn(
          "Listeners or handlers are still running after the {} s that a stop waits for them, and"
              + " Spring now destroys their beans. Their channels are {}. Move long work to an"
              + " executor that Spring waits for",
          BUDGET.toSeconds(),
          busy);
    }
  }

  /**
   * Returns the {@link NodeUser} singletons. It checks the objects, because a bean's declared type
   * may hide the interface.
   */
  private Stream<NodeUser> users() {
    var beans = context.getBeanFactory();
    return Stream.of(beans.getSingletonNames())
        .map(beans::getSingleton)
        .filter(NodeUser.class::isInstance)
        .map(NodeUser.class::cast);
  }

  private boolean isNodeStarted() {
    return node.status() != Memberlist.Status.STOPPED;
  }

  @Override
  public boolean isRunning() {
    return running;
  }

  @Override
  public int getPhase() {
    return Phases.LAST;
  }
}
