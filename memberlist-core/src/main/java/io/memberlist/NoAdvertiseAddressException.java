package io.memberlist;

import java.util.List;

/** Thrown when this machine has no address that can be advertised to other members. */
public final class NoAdvertiseAddressException extends MemberlistException {
  private static final long serialVersionUID = 1L;

  private final transient List<String> candidates;
  private final transient List<String> networks;

  /** Creates an exception listing each candidate address and why it was rejected. */
  public NoAdvertiseAddressException(List<String> candidates) {
    super(
        "no address to advertise was found (candidates: "
            + (candidates.isEmpty() ? "none" : String.join(", ", candidates))
            + "); set advertiseAddr to the address at which other members can reach this node");
    this.candidates = List.copyOf(candidates);
    this.networks = List.of();
  }

  /**
   * Creates an exception for when no local address is in the configured networks.
   *
   * @param networks the configured networks
   * @param candidates addresses of this machine and their interfaces
   */
  public NoAdvertiseAddressException(List<String> networks, List<String> candidates) {
    super(
        "this machine has no address in advertiseNetwork "
            + String.join(", ", networks)
            + " (it has "
            + (candidates.isEmpty() ? "none" : String.join(", ", candidates))
            + "); name a network such as 10.0.1.0/24, or an interface");
    this.candidates = List.copyOf(candidates);
    this.networks = List.copyOf(networks);
  }

  /** Returns the configured networks if none of them matched, otherwise an empty list. */
  public List<String> networks() {
    return networks;
  }

  /** Returns the candidates with the reason why each was rejected. */
  public List<String> candidates() {
    return candidates;
  }
}
