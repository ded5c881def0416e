package io.memberlist.spring.internal.overview;

import org.jspecify.annotations.Nullable;

/**
 * How asking one instance has ended.
 *
 * @param report null unless the outcome is {@link Outcome#ANSWERED}
 */
record Reply(Outcome outcome, @Nullable InstanceReport report) {

  enum Outcome {
    ANSWERED,
    /** No answer has come in time. */
    SILENT,
    /** The instance runs a version that cannot be asked. */
    TOO_OLD,
    /** The instance has no key, and does not trust its network. */
    REFUSED,
    /** The instance could not write its report, or this one could not read it. */
    UNREADABLE
  }

  static Reply without(Outcome outcome) {
    return new Reply(outcome, null);
  }

  static Reply of(byte[] bytes) {
    var report = ReportCodec.decode(bytes);
    return new Reply(report == null ? Outcome.UNREADABLE : Outcome.ANSWERED, report);
  }
}
