package io.memberlist.research.experiment;

/**
 * A quantity that a run measures.
 *
 * @param name the name in reports; the package {@code paper} explains the common ones
 * @param unit the unit, or empty for a plain number
 */
public record Measure(String name, String unit) {

  public static Measure seconds(String name) {
    return new Measure(name, "s");
  }

  /** Creates a measure without a unit. */
  public static Measure count(String name) {
    return new Measure(name, "");
  }
}
