package io.memberlist;

/** Thrown when the local node's metadata cannot be announced. */
public final class NodeMetadataException extends MemberlistException {
  private static final long serialVersionUID = 1L;

  private final int size;
  private final int limit;

  /** Creates an exception for metadata that exceeds the size limit. */
  public NodeMetadataException(int size, int limit) {
    this(
        "the metadata of this node takes " + size + " bytes; at most " + limit + " are allowed",
        size,
        limit);
  }

  /** Creates an exception with a custom message. */
  public NodeMetadataException(String message, int size, int limit) {
    super(message);
    this.size = size;
    this.limit = limit;
  }

  /** Returns the size of the metadata in bytes. */
  public int size() {
    return size;
  }

  /** Returns the maximum size in bytes. */
  public int limit() {
    return limit;
  }
}
