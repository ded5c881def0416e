package io.memberlist;

import java.time.Duration;

/** Thrown when a ping is not answered in time. */
public final class NoPingResponseException extends MemberlistException {
  private static final long serialVersionUID = 1L;

  private final String nodeName;

  /** Creates an exception for the given node and the time spent waiting. */
  public NoPingResponseException(String nodeName, Duration waited) {
    super("no response from node \"" + nodeName + "\" within " + waited.toMillis() + " ms");
    this.nodeName = nodeName;
  }

  /** Returns the node that was pinged. */
  public String nodeName() {
    return nodeName;
  }
}
