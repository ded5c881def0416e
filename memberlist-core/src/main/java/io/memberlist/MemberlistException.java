package io.memberlist;

import org.jspecify.annotations.Nullable;

/** Thrown when an operation on a node fails. Never contains key material or payloads. */
public class MemberlistException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception whose message says what was attempted and how to fix it. */
  public MemberlistException(String message) {
    super(message);
  }

  /** Creates an exception with the given message and cause. */
  public MemberlistException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
