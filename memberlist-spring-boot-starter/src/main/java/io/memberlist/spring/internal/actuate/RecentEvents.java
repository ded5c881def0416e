package io.memberlist.spring.internal.actuate;

import io.memberlist.spring.event.MemberlistEvent;
import io.memberlist.spring.event.MessageReceivedEvent;
import io.memberlist.spring.internal.beans.OwnListener;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.context.ApplicationListener;

/** Keeps the most recent events, except messages, for the endpoint. */
final class RecentEvents
    implements ApplicationListener<MemberlistEvent>, OwnListener, AopInfrastructureBean {

  private static final int MAX_EVENTS = 100;

  private final Deque<EventDescriptor> newestFirst = new ArrayDeque<>();

  @Override
  public void onApplicationEvent(MemberlistEvent event) {
    if (!(event instanceof MessageReceivedEvent)) {
      add(EventDescriptor.of(event));
    }
  }

  private synchronized void add(EventDescriptor event) {
    newestFirst.addFirst(event);
    if (newestFirst.size() > MAX_EVENTS) {
      newestFirst.removeLast();
    }
  }

  /** Returns the events, newest first. */
  synchronized List<EventDescriptor> recent() {
    return new ArrayList<>(newestFirst);
  }
}
