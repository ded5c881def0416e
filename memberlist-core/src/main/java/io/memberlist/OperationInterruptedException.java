package io.memberlist;

/** Thrown when a waiting thread is interrupted. The interrupt flag is restored. */
public final class OperationInterruptedException extends MemberlistException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception whose message says how far the operation got. */
  public OperationInterruptedException(String message) {
    super(message);
  }
}
