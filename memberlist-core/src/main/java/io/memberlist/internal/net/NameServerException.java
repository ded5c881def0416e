package io.memberlist.internal.net;

import java.net.UnknownHostException;

/**
 * A name could not be looked up because no name server gave an answer. The name may well exist. The
 * message says what each server did.
 */
public final class NameServerException extends UnknownHostException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception from a description such as {@code 10.0.0.2:53 did not answer}. */
  public NameServerException(String description) {
    super("name server failed: " + description);
  }

  /** Returns the reason to show to a user for a failed look-up of either kind. */
  public static String reason(UnknownHostException e) {
    return e instanceof NameServerException ? String.valueOf(e.getMessage()) : "unknown host";
  }
}
