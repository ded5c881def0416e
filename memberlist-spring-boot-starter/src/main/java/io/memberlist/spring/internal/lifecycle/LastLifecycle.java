package io.memberlist.spring.internal.lifecycle;

import io.memberlist.AliveDelegate;
import io.memberlist.Memberlist;
import io.memberlist.internal.channel.LateShutdown;
import io.memberlist.spring.internal.NodeUser;
import io.memberlist.transport.TransportFactory;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;

/**
 * Shuts the node down when the context closes, after all of the application's work.
 *
 * <p>Spring waits for some work in a lifecycle phase, and for other work only when it destroys the
 * bean that does it, such as an executor with virtual threads or {@code await-termination}. So this
 * bean stops in the last phase, where it ends the calls to the application, and then has Spring
 * destroy in this order:
 *
 * <ol>
 *   <li>all beans that the node does not need, in the order that they would have anyway;
 *   <li>this bean, which shuts the node down;
 *   <li>the node, each {@link NodeUser}, and whatever they depend on.
 * </ol>
 */
public final class LastLifecycle
    implements SmartLifecycle, ApplicationListener<ContextClosedEvent>, DisposableBean {

  public static final String BEAN_NAME = "memberlistLastLifecycle";

  /** As long as a node that shuts down waits for its handlers and delegates. */
  private static final Duration LISTENER_TIMEOUT = Duration.ofSeconds(3);

  /** Spring Cloud's bean that holds the load balancers for calls by name. */
  private static final String LOAD_BALANCERS = "loadBalancerClientFactory";

  private final Memberlist node;
  private final ConfigurableApplicationContext context;
  private final Runnable starting;
  private volatile boolean running;

  /** Takes what to run before any other lifecycle bean starts, also after a pause. */
  public LastLifecycle(Memberlist node, ConfigurableApplicationContext context, Runnable starting) {
    this.node = node;
    this.context = context;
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
    LateShutdown.awaitEventDelegate(node, LISTENER_TIMEOUT);
  }

  @Override
  public void stop() {
    running = false;
    if (context.isClosed() && isNodeStarted()) {
      try {
        endCalls();
      } finally {
        orderDestruction(context.getBeanFactory());
      }
    }
  }

  private void endCalls() {
    LateShutdown.tellWatchers(node);
    LateShutdown.awaitHandlers(node, LISTENER_TIMEOUT);
    long end = System.nanoTime() + LISTENER_TIMEOUT.toNanos();
    users().forEach(user -> user.beforeDestruction(Duration.ofNanos(end - System.nanoTime())));
    // Further calls may have begun since the first wait.
    LateShutdown.awaitHandlers(node, Duration.ofNanos(end - System.nanoTime()));
  }

  /** Spring destroys a bean's dependents before it, in the order of their registration. */
  private static void orderDestruction(ConfigurableListableBeanFactory beans) {
    var needed = new HashSet<String>();
    var names = beans.getSingletonNames();
    for (var name : names) {
      var bean = beans.getSingleton(name);
      if (bean instanceof Memberlist
          || bean instanceof NodeUser
          || bean instanceof TransportFactory
          || bean instanceof AliveDelegate
          || name.equals(LOAD_BALANCERS)) {
        addWithDependencies(name, needed, beans);
      }
    }
    for (int i = names.length - 1; i >= 0; i--) {
      if (needed.contains(names[i])) {
        beans.registerDependentBean(names[i], BEAN_NAME);
      } else if (beans.containsBeanDefinition(names[i]) && !names[i].equals(BEAN_NAME)) {
        beans.registerDependentBean(BEAN_NAME, names[i]);
      }
    }
  }

  private static void addWithDependencies(
      String name, Set<String> names, ConfigurableListableBeanFactory beans) {
    if (names.add(name)) {
      for (var dependency : beans.getDependenciesForBean(name)) {
        addWithDependencies(dependency, names, beans);
      }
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

  @Override
  public void destroy() {
    if (isNodeStarted()) {
      node.shutdown();
    }
  }

  /** A mock has no configuration. */
  private boolean isNodeStarted() {
    return node.config() != null && node.status() != Memberlist.Status.STOPPED;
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
