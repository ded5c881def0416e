package io.memberlist.research.experiment;

import io.memberlist.simulator.Variant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/** The measurements from all runs of an experiment with one protocol variant. */
public final class Results {

  private final Profile profile;
  private final Variant variant;
  private final Map<Point, List<Sample>> samples;

  Results(Profile profile, Variant variant, Map<Point, List<Sample>> samples) {
    this.profile = profile;
    this.variant = variant;
    this.samples = Collections.unmodifiableMap(new LinkedHashMap<>(samples));
  }

  public Profile profile() {
    return profile;
  }

  public Variant variant() {
    return variant;
  }

  /** Returns the parameter combinations that were run, in grid order. */
  public List<Point> points() {
    return List.copyOf(samples.keySet());
  }

  public List<Point> points(Predicate<Point> which) {
    return samples.keySet().stream().filter(which).toList();
  }

  /** Returns the point's measurements, one sample per run, in seed order. */
  public List<Sample> samples(Point point) {
    return samples.getOrDefault(point, List.of());
  }

  /** Returns the measures recorded for the point, in recording order. */
  public Set<Measure> measures(Point point) {
    var found = new LinkedHashSet<Measure>();
    samples(point).forEach(sample -> found.addAll(sample.values().keySet()));
    return found;
  }

  /** Returns the statistics of a measure over all runs of one point. */
  public SampleStatistics of(Point point, Measure measure) {
    return over(point::equals, measure);
  }

  /** Sums the means of the matching points, so that points with more runs have no extra weight. */
  public double sumOfMeans(Predicate<Point> which, Measure measure) {
    return points(which).stream().mapToDouble(point -> of(point, measure).mean()).sum();
  }

  /** Returns the statistics of a measure over all runs of the matching points. */
  public SampleStatistics over(Predicate<Point> which, Measure measure) {
    return new SampleStatistics(
        samples.entrySet().stream()
            .filter(entry -> which.test(entry.getKey()))
            .flatMap(entry -> entry.getValue().stream())
            .map(sample -> sample.value(measure))
            .filter(Objects::nonNull)
            .mapToDouble(Double::doubleValue)
            .toArray());
  }
}
