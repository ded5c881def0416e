package io.memberlist.cli.decode;

import java.io.IOException;

/** Thrown if a capture is truncated, corrupt or in an unknown format. */
final class DamagedCaptureException extends IOException {
  private static final long serialVersionUID = 1L;

  DamagedCaptureException(String sentence) {
    super(sentence);
  }
}
