package io.memberlist.interop;

import io.memberlist.interop.SoakMember.Usage;
import io.memberlist.interop.SoakPlan.Fault;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongUnaryOperator;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** What a {@link Soak} has measured. */
final class SoakReport {

  private static final long KIB = 1024;

  /** What may differ between two moments without anything being kept for good. */
  private static final long HEAP_SLACK = 2 * KIB * KIB;

  private static final int COUNT_SLACK = 3;

  private final Map<Fault, List<Double>> noticed = new EnumMap<>(Fault.class);
  private final Map<Fault, List<Double>> whole = new EnumMap<>(Fault.class);
  private final Map<String, List<Usage>> usages = new LinkedHashMap<>();

  /** A step, with the seconds until it was noticed and until it was over. */
  void add(Fault fault, double untilNoticed, double untilWhole) {
    noticed.computeIfAbsent(fault, each -> new ArrayList<>()).add(untilNoticed);
    whole.computeIfAbsent(fault, each -> new ArrayList<>()).add(untilWhole);
  }

  void sample(String member, Usage usage) {
    usages.computeIfAbsent(member, each -> new ArrayList<>()).add(usage);
  }

  /** Who holds more at the end than when it had warmed up. */
  List<String> growth() {
    return Stream.of(
            growth("heap", Usage::heap, early -> early + early / 10 + HEAP_SLACK),
            growth("threads", Usage::threads, early -> early + COUNT_SLACK),
            growth("files", Usage::descriptors, early -> early + COUNT_SLACK))
        .flatMap(List::stream)
        .toList();
  }

  /** A leak raises every late sample. The streams and threads of the last fault raise only some. */
  private List<String> growth(String name, ToLongFunction<Usage> what, LongUnaryOperator allowed) {
    var grown = new ArrayList<String>();
    usages.forEach((member, samples) -> {
      long limit = allowed.applyAsLong(early(samples, what));
      if (lastQuarter(samples, what).allMatch(value -> value > limit)) {
        var values = samples.stream().map(what::applyAsLong).toList();
        grown.add(member + " holds more and more " + name + ": " + values);
      }
    });
    return grown;
  }

  private static long early(List<Usage> samples, ToLongFunction<Usage> what) {
    int size = samples.size();
    return median(samples.subList(size / 4, size / 2 + 1).stream().map(what::applyAsLong));
  }

  private static long late(List<Usage> samples, ToLongFunction<Usage> what) {
    return median(lastQuarter(samples, what));
  }

  private static Stream<Long> lastQuarter(List<Usage> samples, ToLongFunction<Usage> what) {
    return samples.stream().skip(samples.size() * 3L / 4).map(what::applyAsLong);
  }

  private static <T extends Comparable<T>> T median(Stream<T> values) {
    var sorted = values.sorted().toList();
    return sorted.get(sorted.size() / 2);
  }

  @Override
  public String toString() {
    var text = new StringBuilder("times in seconds, median and longest\n");
    noticed.forEach((fault, times) ->
        text.append(
            "%-10s %3d times, noticed %s, over %s%n"
                .formatted(fault, times.size(), seconds(times), seconds(whole.get(fault)))));
    text.append("after a quarter of the time and in the last one: KiB of heap, threads, files\n");
    usages.forEach((member, samples) ->
        text.append(
            "%-12s %6d %6d, %3d %3d, %3d %3d%n"
                .formatted(
                    member,
                    early(samples, Usage::heap) / KIB,
                    late(samples, Usage::heap) / KIB,
                    early(samples, Usage::threads),
                    late(samples, Usage::threads),
                    early(samples, Usage::descriptors),
                    late(samples, Usage::descriptors))));
    return text.toString();
  }

  private static String seconds(List<Double> times) {
    return "%5.1f %5.1f".formatted(median(times.stream()), Collections.max(times));
  }
}
