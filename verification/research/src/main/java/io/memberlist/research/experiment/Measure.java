package io.memberlist.research.experiment;

/**
 * Something that a run measures.
 *
 * @param name as in the tables; the package {@code paper} explains them
 * @param unit of its values; empty for a number
 */
public record Measure(String name, String unit) {

  /** A duration. */
  public static Measure seconds(String name) {
    return new Measure(name, "s");
  }

  /** How many. */
  public static Measure count(String name) {
    return new Measure(name, "");
  }
}
