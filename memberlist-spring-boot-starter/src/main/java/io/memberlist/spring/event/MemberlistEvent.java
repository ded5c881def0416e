package io.memberlist.spring.event;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.memberlist.Memberlist;
import java.time.Clock;
import java.time.ZoneOffset;
import org.springframework.context.ApplicationEvent;

/**
 * Base class for events about a node or its cluster. The source is the {@link Memberlist}, and the
 * timestamp is when the event occurred. Jackson serializes an event's data, but never its source.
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

  // The source is a bean, not data, so @JsonIgnore hides it from Jackson 2 and 3. On a public
  // type, Jackson annotations must have no attributes, or users without Jackson get a compiler
  // warning.
  @JsonIgnore
  @Override
  public Object getSource() {
    return super.getSource();
  }

  /** Returns the local node, which is the source of this event. */
  @JsonIgnore
  public Memberlist getMemberlist() {
    return (Memberlist) getSource();
  }

  /**
   * Returns the sequence number, which starts at 1 and increases by one per event, even across node
   * restarts. {@link MessageReceivedEvent}s have a sequence of their own.
   */
  public long getSequence() {
    return sequence;
  }
}
