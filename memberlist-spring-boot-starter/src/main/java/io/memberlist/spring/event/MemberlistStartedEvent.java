package io.memberlist.spring.event;

import io.memberlist.transport.Address;
import java.net.InetSocketAddress;

/** Published when the starter has started the local node, and other nodes can join it. */
public class MemberlistStartedEvent extends MemberlistEvent {
  private static final long serialVersionUID = 1L;

  private final InetSocketAddress address;

  /**
   * Creates a new event.
   *
   * @param origin where and when it happened
   * @param address the advertised address
   */
  public MemberlistStartedEvent(EventOrigin origin, InetSocketAddress address) {
    super(origin);
    this.address = address;
  }

  /** Returns the address advertised to other members. */
  public InetSocketAddress getAddress() {
    return address;
  }

  @Override
  public String toString() {
    return "MemberlistStartedEvent[address=" + new Address(address, null) + "]";
  }
}
