package io.memberlist;

import java.util.List;

/** Thrown when the local node's own address is outside the allowed networks. */
public final class AddressNotAllowedException extends MemberlistException {
  private static final long serialVersionUID = 1L;

  private final String address;
  private final transient List<String> allowed;

  /** Creates an exception for the given address and {@code cidrsAllowed} setting. */
  public AddressNotAllowedException(String address, List<String> allowed) {
    super(
        "the advertised address "
            + address
            + " is not within cidrsAllowed ("
            + String.join(", ", allowed)
            + "), so this node would refuse itself; add its network or advertise another address");
    this.address = address;
    this.allowed = List.copyOf(allowed);
  }

  /** Returns the advertised address. */
  public String address() {
    return address;
  }

  /** Returns the allowed networks. */
  public List<String> allowed() {
    return allowed;
  }
}
