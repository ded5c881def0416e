package io.memberlist;

/** Thrown when a peer responds with an error. */
public final class RemoteErrorException extends MemberlistException {
  private static final long serialVersionUID = 1L;

  private final String remoteText;

  /** Creates an exception with the peer's error message, already truncated and escaped. */
  public RemoteErrorException(String remoteText) {
    super("remote error: " + remoteText);
    this.remoteText = remoteText;
  }

  /** Returns the peer's error message. */
  public String remoteText() {
    return remoteText;
  }
}
