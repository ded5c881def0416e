package io.memberlist.research.experiment;

import io.memberlist.research.experiment.Verdict.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Checks measurements against their limits and collects the verdicts. In the quick profile, a
 * mandatory limit is met if any part of the confidence interval meets it. In the full profile, the
 * value itself must meet it.
 */
public final class Verdicts {

  private final Profile profile;
  private final List<Verdict> all = new ArrayList<>();

  public Verdicts(Profile profile) {
    this.profile = profile;
  }

  public List<Verdict> all() {
    return Collections.unmodifiableList(all);
  }

  /** Requires the measured value to be at most {@code limit}. */
  public void atMost(String gate, Estimate measured, double limit) {
    add(gate, "≤ " + Text.number(limit), measured, low(measured) <= limit, Outcome.FAIL);
  }

  /** Requires the measured value to be at least {@code limit}. */
  public void atLeast(String gate, Estimate measured, double limit) {
    add(gate, "≥ " + Text.number(limit), measured, high(measured) >= limit, Outcome.FAIL);
  }

  /** Requires the measured value to lie in the given range, ends included. */
  public void within(String gate, Estimate measured, double from, double to) {
    boolean met = low(measured) <= to && high(measured) >= from;
    add(gate, Text.number(from) + " … " + Text.number(to), measured, met, Outcome.FAIL);
  }

  /** Requires the measured value to equal {@code wanted}, in either profile. */
  public void exactly(String gate, double measured, double wanted) {
    add(
        gate,
        "= " + Text.number(wanted),
        Estimate.exact(measured),
        Double.compare(measured, wanted) == 0,
        Outcome.FAIL);
  }

  /** Checks an optional upper limit. Exceeding it is reported but does not fail the experiment. */
  public void goal(String goal, Estimate measured, double limit) {
    add(
        "goal: " + goal,
        "≤ " + Text.number(limit),
        measured,
        measured.value() <= limit,
        Outcome.MISSED);
  }

  /** Reports a value without checking it. */
  public void info(String what, String measured) {
    all.add(new Verdict(what, "", measured, Outcome.INFO));
  }

  private void add(String gate, String limit, Estimate measured, boolean met, Outcome otherwise) {
    all.add(new Verdict(gate, limit, text(measured), met ? Outcome.PASS : otherwise));
  }

  private static String text(Estimate measured) {
    var interval = measured.interval();
    var value = Text.number(measured.value());
    return interval.low() == interval.high()
        ? value
        : value + " (" + Text.number(interval.low()) + "–" + Text.number(interval.high()) + ")";
  }

  private double low(Estimate measured) {
    return profile == Profile.QUICK ? measured.interval().low() : measured.value();
  }

  private double high(Estimate measured) {
    return profile == Profile.QUICK ? measured.interval().high() : measured.value();
  }
}
