package io.memberlist.spring.internal.node;

/** Thrown at startup if a node is set up for several machines, but would let anybody in. */
public final class UnprotectedNodeException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private static final String TRUST =
      "'memberlist.trusted-network=true' if only members can reach the gossip port";

  private final String description;
  private final String action;

  private UnprotectedNodeException(String description, String action) {
    super(description + " " + action.replaceAll("\\s+", " "));
    this.description = description;
    this.action = action;
  }

  /**
   * Describes a node without a key.
   *
   * @param reach the setting that points at other machines
   * @param ownBeans the application's own node and {@code Config} beans, or empty
   */
  static UnprotectedNodeException noKey(String reach, String ownBeans) {
    var further =
        ownBeans.isEmpty()
            ? "If this run needs no other machine, as in a test or on a laptop, set"
                + " 'memberlist.standalone=true' for it, or remove the setting or file named above."
            : ("The properties do not reach a Config that your code builds. Set the key in your %s,"
                    + " or use a MemberlistConfigCustomizer instead. If this run needs no other"
                    + " machine, set bindAddr(\"127.0.0.1\") there.")
                .formatted(ownBeans);
    return new UnprotectedNodeException(
        describe("has no key", reach),
        ("Do one of these on all instances, including any without seeds:%n"
                + "    - Create a key with 'openssl rand -base64 32' and set it as"
                + " 'memberlist.secret-key'.%n"
                + "    - Set %s.%n%n"
                + "A cluster that is already running without a key needs the second, because"
                + " instances with a key cannot join it.%n%n%s")
            .formatted(TRUST, further));
  }

  /**
   * Describes a node on a trusted network that the configured key does not reach.
   *
   * @param ownBeans the application's own node and {@code Config} beans, or empty
   */
  static UnprotectedNodeException ignoredKey(String source, String ownBeans) {
    return new UnprotectedNodeException(
        "The memberlist node would not encrypt, although there is a key in %s: your %s leaves it out."
            .formatted(source, ownBeans.isEmpty() ? "MemberlistConfigCustomizer" : ownBeans),
        "Remove the unused key, which changes nothing for instances that are running. They cannot"
            + " talk to an instance that encrypts, so to use the key, follow \"Switch encryption on"
            + " in a running cluster\" in the manual.");
  }

  /** Describes a node that has a key, but does not insist on it. */
  static UnprotectedNodeException unverified(String reach) {
    return new UnprotectedNodeException(
        describe(
            "accepts unencrypted messages, because 'memberlist.gossip-verify-incoming' is false",
            reach),
        ("Do one of these on all instances, including any without seeds:%n"
                + "    - Remove 'memberlist.gossip-verify-incoming=false'.%n"
                + "    - Set %s.%n%n"
                + "A running cluster that is switching encryption on needs the second until its"
                + " last restart.")
            .formatted(TRUST));
  }

  /** Describes a node that got its key only after it had been confined to loopback. */
  static UnprotectedNodeException lateKey(String reach) {
    return new UnprotectedNodeException(
        "The memberlist node listens on loopback only, because it had no key yet when its address"
            + " was chosen. But it is set up for several machines: "
            + reach
            + ".",
        "Supply the key as 'memberlist.secret-key', in a Keyring bean or in a"
            + " MemberlistConfigCustomizer, or set 'memberlist.bind-addr=0.0.0.0'.");
  }

  private static String describe(String weakness, String reach) {
    return "The memberlist node %s, but is set up for several machines: %s. Whoever reaches its gossip port could join the cluster, read its messages and send their own."
        .formatted(weakness, reach);
  }

  /** Returns what is wrong. */
  public String description() {
    return description;
  }

  /** Returns the remedies. */
  public String action() {
    return action;
  }
}
