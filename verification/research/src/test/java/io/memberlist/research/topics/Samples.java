package io.memberlist.research.topics;

import java.math.BigDecimal;
import java.math.MathContext;
import java.text.NumberFormat;
import java.util.Locale;
import java.util.stream.DoubleStream;

/** Repeated measurements of one figure, and their summary for a table. */
final class Samples {

  private final double[] sorted;

  Samples(DoubleStream values) {
    sorted = values.sorted().toArray();
  }

  double median() {
    return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
  }

  /** Returns the median and the range. */
  String summary() {
    return withRange(median(), min(), max());
  }

  /** Returns the ratio of the medians, and the range of the ratios of any two samples. */
  String ratioTo(Samples other) {
    return withRange(median() / other.median(), min() / other.max(), max() / other.min());
  }

  private double min() {
    return sorted[0];
  }

  private double max() {
    return sorted[sorted.length - 1];
  }

  private static String withRange(double median, double min, double max) {
    var low = twoDigits(min);
    var high = twoDigits(max);
    return twoDigits(median) + (low.equals(high) ? "" : " (" + low + "–" + high + ")");
  }

  private static String twoDigits(double value) {
    var rounded = BigDecimal.valueOf(value).round(new MathContext(2));
    var format = NumberFormat.getInstance(Locale.US);
    format.setMinimumFractionDigits(rounded.scale() + 2 - rounded.precision());
    return format.format(rounded);
  }
}
