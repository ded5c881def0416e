package io.memberlist.spring.internal.lifecycle;

import io.memberlist.Memberlist;
import io.memberlist.internal.channel.LateShutdown;
import io.memberlist.spring.internal.NodeUser;
import io.memberlist.spring.internal.config.MockedNodes;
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
 * Ends the node's calls to the application when the context closes.
 *
 * <p>Listeners and handlers get what is queued for them right after the web server has stopped,
 * while executors and connections still work. Background work may queue more, so they are awaited
 * again in the last phase, after which Spring destroys them. The node itself outlives that.
 */
public final class LastLifecycle
    implements SmartLifecycle, ApplicationListener<ContextClosedEvent>, AopInfrastructureBean {

  public static final String BEAN_NAME = "memberlistLastLifecycle";

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.events");

  /** As long as a node that shuts down waits for its delegates. */
  private static final Duration DELEGATE_TIMEOUT = Duration.ofSeconds(3);

  /** For all waits for handlers. With the leave and the shutdown, it fits into Docker's 10 s. */
  private static final Duration BUDGET = Duration.ofSeconds(6);

  /** The part of the budget that one stuck handler cannot take from the last calls of others. */
  private static final Duration FOR_LAST_PHASE = Duration.ofSeconds(1);

  private final Memberlist node;
  private final ConfigurableApplicationContext context;
  private final LastDisposable last;
  private final Runnable starting;
  private volatile Duration budget = BUDGET;
  private volatile boolean running;

  /** Takes what to run before any other lifecycle bean starts, also after a pause. */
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

  /** Nobody gossips to a node that has left, but its application may still call others by name. */
  @Override
  public void onApplicationEvent(ContextClosedEvent event) {
    if (event.getApplicationContext() == context && isNodeStarted()) {
      LateShutdown.keepMembersCurrent(node);
    }
  }

  /** Does those steps of a shutdown that must not wait for the application's background work. */
  public void afterWebServer() {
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
    // Further calls may have begun since the first wait.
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

  /** Looks at the singletons that exist, because a bean's declared type may hide the interface. */
  private Stream<NodeUser> users() {
    var beans = context.getBeanFactory();
    return Stream.of(beans.getSingletonNames())
        .map(beans::getSingleton)
        .filter(NodeUser.class::isInstance)
        .map(NodeUser.class::cast);
  }

  private boolean isNodeStarted() {
    return !MockedNodes.isMock(node) && node.status() != Memberlist.Status.STOPPED;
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
