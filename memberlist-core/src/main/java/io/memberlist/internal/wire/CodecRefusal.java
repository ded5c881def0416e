package io.memberlist.internal.wire;

import io.memberlist.internal.wire.MalformedMessageException.Reason;

/**
 * Every cause for which the codec rejects input, in more detail than the metrics count. Most are
 * error classes of the golden vectors. The command line's {@code decode} prints them.
 */
public enum CodecRefusal {
  EMPTY_MESSAGE("empty-message", Reason.DECODE),
  UNSUPPORTED_TYPE("unsupported-type", Reason.UNSUPPORTED),
  BODY_MALFORMED("body-malformed", Reason.DECODE),
  COMPOUND_MALFORMED("compound-malformed", Reason.DECODE),
  COMPOUND_TRUNCATED("compound-truncated", Reason.DECODE),
  DECOMPRESS_FAILED("decompress-failed", Reason.DECODE),
  DECOMPRESSED_TOO_LARGE("decompressed-too-large", Reason.OVERSIZE),
  NESTED_TOO_DEEPLY("nested-too-deeply", Reason.OVERSIZE),
  BAD_CRC("bad-crc", Reason.CRC),

  LABEL_HEADER_MALFORMED("label-header-malformed", Reason.LABEL),
  LABEL_MISMATCH("label-mismatch", Reason.LABEL),
  DOUBLE_LABEL("double-label", Reason.LABEL),

  CIPHERTEXT_EMPTY("ciphertext-empty", Reason.DECRYPT),
  CIPHERTEXT_TOO_SHORT("ciphertext-too-short", Reason.DECRYPT),
  UNKNOWN_ENCRYPTION_VERSION("unknown-encryption-version", Reason.DECRYPT),
  NO_KEY_FITS("no-key-fits", Reason.DECRYPT),
  BAD_PADDING("bad-padding", Reason.DECRYPT),
  PLAINTEXT_EMPTY("plaintext-empty", Reason.DECRYPT),
  PLAINTEXT_BUT_KEY("plaintext-but-key", Reason.DECRYPT),
  ENCRYPTED_BUT_NO_KEY("encrypted-but-no-key", Reason.DECRYPT),

  FRAME_TOO_LARGE("frame-too-large", Reason.OVERSIZE),
  STREAM_TOO_LARGE("stream-too-large", Reason.OVERSIZE),
  END_OF_STREAM("end-of-stream", Reason.DECODE),
  /** A compressed stream message cannot be decompressed. */
  STREAM_REFUSED("stream-refused", Reason.DECODE),
  PUSH_PULL_MALFORMED("push-pull-malformed", Reason.DECODE),
  NODE_COUNT_REFUSED("node-count-refused", Reason.OVERSIZE),
  USER_STATE_LENGTH_REFUSED("user-state-length-refused", Reason.OVERSIZE),
  USER_MESSAGE_MALFORMED("user-message-malformed", Reason.DECODE),
  USER_MESSAGE_LENGTH_REFUSED("user-message-length-refused", Reason.OVERSIZE);

  private final String id;
  private final Reason reason;

  CodecRefusal(String id, Reason reason) {
    this.id = id;
    this.reason = reason;
  }

  /** Returns the name that the golden vectors and the command line use. */
  public String id() {
    return id;
  }

  /** Returns the category for the metrics. */
  public Reason reason() {
    return reason;
  }

  public MalformedMessageException with(String text) {
    return new MalformedMessageException(this, MalformedMessageException.NO_OFFSET, text);
  }

  public MalformedMessageException at(long offset, String text) {
    return new MalformedMessageException(this, offset, text);
  }
}
