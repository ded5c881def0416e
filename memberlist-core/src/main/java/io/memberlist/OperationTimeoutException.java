package io.memberlist;

/** Thrown when an operation times out. The message says how far it got. */
public final class OperationTimeoutException extends MemberlistException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception whose message says how far the operation got. */
  public OperationTimeoutException(String message) {
    super(message);
  }
}
