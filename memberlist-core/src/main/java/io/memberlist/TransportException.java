package io.memberlist;

import io.memberlist.transport.Address;
import org.jspecify.annotations.Nullable;

/** Thrown when a peer cannot be reached or sending to it fails. */
public final class TransportException extends MemberlistException {
  private static final long serialVersionUID = 1L;

  private final transient Address address;

  /** Creates an exception for the peer at the given address. */
  public TransportException(String message, Address address, @Nullable Throwable cause) {
    super(message, cause);
    this.address = address;
  }

  /** Returns the address of the peer. */
  public Address address() {
    return address;
  }
}
