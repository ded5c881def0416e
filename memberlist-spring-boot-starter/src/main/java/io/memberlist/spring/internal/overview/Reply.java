package io.memberlist.spring.internal.overview;

import org.jspecify.annotations.Nullable;

/**
 * The result of querying one instance.
 *
 * @param report null unless the outcome is {@link Outcome#ANSWERED}
 */
record Reply(Outcome outcome, @Nullable InstanceReport report) {

  enum Outcome {
    ANSWERED,
    /** No answer has come in time. */
    SILENT,
    /** The member gives no overview: it has not opened the channel for this query. */
    TOO_OLD,
    /** The instance could not encode its report, or the local instance could not decode it. */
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
