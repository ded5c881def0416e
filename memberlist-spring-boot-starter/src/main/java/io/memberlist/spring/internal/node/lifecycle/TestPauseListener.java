package io.memberlist.spring.internal.node.lifecycle;

import io.memberlist.Memberlist;
import io.memberlist.internal.channel.Channels;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextPausedEvent;

/**
 * Keeps the node from reporting missed messages when a paused test context resumes. Spring 7 pauses
 * a cached context while another is in use, which stops the node. A test without configured seeds
 * normally misses nothing meanwhile, and the report would clear its caches in the middle of the
 * next test.
 */
final class TestPauseListener implements ApplicationListener<ContextPausedEvent> {

  private final Memberlist node;
  private final ApplicationContext context;

  TestPauseListener(Memberlist node, ApplicationContext context) {
    this.node = node;
    this.context = context;
  }

  @Override
  public void onApplicationEvent(ContextPausedEvent event) {
    if (event.getApplicationContext() == context && node.status() == Memberlist.Status.STOPPED) {
      Channels.reportNoGapAtNextStart(node);
    }
  }

  /** Returns false, because a thread pool could deliver the event after the context has resumed. */
  @Override
  public boolean supportsAsyncExecution() {
    return false;
  }
}
