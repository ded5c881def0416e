package io.memberlist.internal.node;

import io.memberlist.internal.log.LogText;
import java.io.IOException;

/** Signals that a packet could not be sent, and is larger than some operating systems allow. */
public final class PacketTooLargeException extends IOException {

  private static final long serialVersionUID = 1L;

  /** Wraps the operating system's error. */
  public PacketTooLargeException(int length, IOException cause) {
    super(length + " bytes may exceed the packet size limit: " + LogText.of(cause), cause);
  }
}
