package io.memberlist.internal.wire;

/**
 * Signals invalid input from the network. The exception has no stack trace, because any sender can
 * cause it at packet rate.
 */
public final class MalformedMessageException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** The offset of an error whose position is unknown. */
  static final long NO_OFFSET = -1;

  /** The coarse category under which the metrics count refused input. */
  public enum Reason {
    LABEL,
    DECRYPT,
    CRC,
    DECODE,
    UNSUPPORTED,
    OVERSIZE
  }

  private final CodecRefusal refusal;
  private final long offset;
  private final String text;

  MalformedMessageException(CodecRefusal refusal, long offset, String text) {
    super(text, null, false, false);
    this.refusal = refusal;
    this.offset = offset;
    this.text = text;
  }

  /** Returns the exact cause. */
  public CodecRefusal refusal() {
    return refusal;
  }

  /** Returns the category for the metrics. */
  public Reason reason() {
    return refusal.reason();
  }

  /** Returns the offset in the layer or body at which reading stopped, or -1 if unknown. */
  public long offset() {
    return offset;
  }

  @Override
  public String getMessage() {
    return text;
  }
}
