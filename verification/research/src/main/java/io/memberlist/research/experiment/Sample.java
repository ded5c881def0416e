package io.memberlist.research.experiment;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The measurements of one simulation run. */
public final class Sample {

  private final long seed;
  private final Map<Measure, Double> values = new LinkedHashMap<>();
  private long hash;

  public Sample(long seed) {
    this.seed = seed;
  }

  public long seed() {
    return seed;
  }

  /** Records a value. NaN means that the measured event did not happen. */
  public Sample put(Measure measure, double value) {
    values.put(measure, value);
    return this;
  }

  public Sample put(Measure measure, long number) {
    return put(measure, (double) number);
  }

  /** Returns the measure's value, or null if none was recorded. */
  public @Nullable Double value(Measure measure) {
    return values.get(measure);
  }

  /** Returns all values in recording order. */
  public Map<Measure, Double> values() {
    return Collections.unmodifiableMap(values);
  }

  /** Sets the hash of the run's traffic and events. */
  public Sample hash(long value) {
    hash = value;
    return this;
  }

  /** Returns the hash of the run's traffic and events. */
  public long hash() {
    return hash;
  }
}
