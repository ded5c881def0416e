package io.memberlist.spring.internal.node.lifecycle;

import io.memberlist.Memberlist;
import io.memberlist.spring.event.MemberlistStoppedEvent;
import io.memberlist.spring.internal.config.TestMode;
import io.memberlist.spring.internal.node.access.Phases;
import io.memberlist.spring.internal.node.events.EventQueue;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextAware;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.util.ClassUtils;

/**
 * Shuts the node down after the web server has stopped, so that in-flight requests can still query
 * it and send messages. If the context is closing, this stops publishing the node's events but
 * postpones the shutdown, so that the node can still send messages until the application's beans
 * have been destroyed.
 */
public class MemberlistShutdownLifecycle implements SmartLifecycle, ApplicationContextAware {

  /** Spring's bean that closes the STOMP sessions when it stops. */
  private static final String STOMP_SESSIONS = "subProtocolWebSocketHandler";

  /** Spring 6 lacks this event, because it does not pause contexts. */
  private static final String PAUSED_EVENT = "org.springframework.context.event.ContextPausedEvent";

  private final Memberlist memberlist;
  private final EventQueue events;
  private volatile @Nullable ApplicationContext context;

  /**
   * Creates a lifecycle that shuts down the given node.
   *
   * @param memberlist the node
   * @param events receives the {@link MemberlistStoppedEvent}
   */
  public MemberlistShutdownLifecycle(Memberlist memberlist, EventQueue events) {
    this.memberlist = memberlist;
    this.events = events;
  }

  @Override
  public void setApplicationContext(ApplicationContext context) {
    this.context = context;
    if (context instanceof ConfigurableApplicationContext own
        && own.containsLocalBean(STOMP_SESSIONS)) {
      closeSessionsFirst(own.getBeanFactory());
    }
    if (context instanceof ConfigurableApplicationContext own
        && TestMode.startsAlone(own.getEnvironment())
        && ClassUtils.isPresent(PAUSED_EVENT, own.getClassLoader())) {
      own.addApplicationListener(new TestPauseListener(memberlist, own));
    }
  }

  /**
   * Makes Spring close the STOMP sessions before it stops this bean, because listeners of {@code
   * SessionDisconnectEvent} may send to other instances. The sessions would normally close in a
   * much later phase, but Spring stops a dependent bean first, whatever its phase.
   */
  private static void closeSessionsFirst(ConfigurableListableBeanFactory beans) {
    for (var name : beans.getBeanNamesForType(MemberlistShutdownLifecycle.class, false, false)) {
      beans.registerDependentBean(name, STOMP_SESSIONS);
    }
  }

  @Override
  public void start() {
    // MemberlistLifecycle starts the node.
  }

  @Override
  public void stop() {
    if (context instanceof ConfigurableApplicationContext own
        && own.isClosed()
        && own.getBeanFactory().getSingleton(LastLifecycle.BEAN_NAME)
            instanceof LastLifecycle last) {
      last.afterWebServer();
      events.addLast(MemberlistStoppedEvent::new);
    } else {
      shutDown(memberlist, events);
    }
  }

  static void shutDown(Memberlist memberlist, EventQueue events) {
    memberlist.shutdown();
    events.add(MemberlistStoppedEvent::new);
  }

  @Override
  public boolean isRunning() {
    return memberlist.status() != Memberlist.Status.STOPPED;
  }

  @Override
  public int getPhase() {
    return Phases.SHUTDOWN;
  }
}
