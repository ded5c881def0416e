package io.memberlist.research.experiment;

/**
 * The result of checking one measurement against its limit.
 *
 * @param gate the description of the check
 * @param limit the limit, as text
 * @param measured the measured value, as text
 */
public record Verdict(String gate, String limit, String measured, Outcome outcome) {

  public enum Outcome {
    PASS,
    /** A mandatory limit is not met, so the experiment fails. */
    FAIL,
    /** An optional goal is not met; the experiment does not fail. */
    MISSED,
    /** The value is only reported and has no limit. */
    INFO
  }
}
