package io.memberlist.spring.event;

/**
 * Published on the library's message thread when a user message arrives, unless a {@code Delegate}
 * bean or a feature of the starter handles it. These events have their own sequence numbers.
 */
public class MessageReceivedEvent extends MemberlistEvent {
  private static final long serialVersionUID = 1L;

  private final byte[] payload;

  /**
   * Creates a new event.
   *
   * @param origin where and when it happened
   * @param payload the message, copied
   */
  public MessageReceivedEvent(EventOrigin origin, byte[] payload) {
    super(origin);
    this.payload = payload.clone();
  }

  /** Returns a copy of the message. */
  public byte[] getPayload() {
    return payload.clone();
  }
}
