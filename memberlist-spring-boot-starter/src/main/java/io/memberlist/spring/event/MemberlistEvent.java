package io.memberlist.spring.event;

import io.memberlist.Memberlist;
import java.time.Clock;
import java.time.ZoneOffset;
import org.springframework.context.ApplicationEvent;

/**
 * Base class for events about a node or its cluster. The source is the {@link Memberlist}, and the
 * timestamp is when the event occurred.
 */
public abstract class MemberlistEvent extends ApplicationEvent {
  private static final long serialVersionUID = 1L;

  private final long sequence;

  /**
   * Creates a new event.
   *
   * @param origin where and when it happened
   */
  protected MemberlistEvent(EventOrigin origin) {
    super(origin.memberlist(), Clock.fixed(origin.at(), ZoneOffset.UTC));
    this.sequence = origin.sequence();
  }

  /** Returns the node that this event concerns or that observed it. */
  public Memberlist getMemberlist() {
    return (Memberlist) getSource();
  }

  /**
   * Returns the sequence number, which starts at 1 and increases by one per event, even across node
   * restarts. Messages are numbered separately.
   */
  public long getSequence() {
    return sequence;
  }
}
