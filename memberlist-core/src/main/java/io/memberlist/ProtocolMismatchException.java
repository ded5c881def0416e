package io.memberlist;

/** Thrown when the two sides of a state exchange have incompatible protocol versions. */
public final class ProtocolMismatchException extends MemberlistException {
  private static final long serialVersionUID = 1L;

  private final String node;
  private final boolean delegate;
  private final int current;
  private final int min;
  private final int max;

  /**
   * Creates an exception for the incompatible node.
   *
   * @param node name of the node
   * @param delegate whether the mismatch is in the application's protocol
   * @param current version the node speaks
   * @param min lowest version that all members support
   * @param max highest version that all members support
   */
  public ProtocolMismatchException(String node, boolean delegate, int current, int min, int max) {
    super(
        "node \""
            + node
            + "\" speaks "
            + (delegate ? "delegate protocol" : "protocol")
            + " version "
            + current
            + ", which is not within the versions "
            + min
            + ".."
            + max
            + " that all members understand");
    this.node = node;
    this.delegate = delegate;
    this.current = current;
    this.min = min;
    this.max = max;
  }

  /** Returns the name of the incompatible node. */
  public String node() {
    return node;
  }

  /** Returns whether the mismatch is in the application's protocol. */
  public boolean delegate() {
    return delegate;
  }

  /** Returns the version that the incompatible node uses. */
  public int current() {
    return current;
  }

  /** Returns the lowest version that all members support. */
  public int min() {
    return min;
  }

  /** Returns the highest version that all members support. */
  public int max() {
    return max;
  }
}
