package io.memberlist.spring.autoconfigure;

import io.memberlist.Memberlist;
import io.memberlist.spring.event.MemberlistStoppedEvent;
import io.memberlist.spring.internal.lifecycle.Phases;
import org.springframework.context.SmartLifecycle;

/**
 * Shuts the node down after the web server has stopped, so that in-flight requests can still query
 * it and send messages.
 */
public class MemberlistShutdownLifecycle implements SmartLifecycle {

  private final Memberlist memberlist;
  private final EventQueue events;

  /**
   * Creates a lifecycle that shuts down the given node.
   *
   * @param memberlist the node
   * @param events receives an event when the node has stopped
   */
  public MemberlistShutdownLifecycle(Memberlist memberlist, EventQueue events) {
    this.memberlist = memberlist;
    this.events = events;
  }

  @Override
  public void start() {
    // the node is started by MemberlistLifecycle
  }

  @Override
  public void stop() {
    shutDown(memberlist, events);
  }

  static void shutDown(Memberlist memberlist, EventQueue events) {
    memberlist.shutdown();
    events.add(MemberlistStoppedEvent::new);
  }

  @Override
  public boolean isRunning() {
    return MemberlistLifecycle.isRealNode(memberlist)
        && memberlist.status() != Memberlist.Status.STOPPED;
  }

  @Override
  public int getPhase() {
    return Phases.SHUTDOWN;
  }
}
