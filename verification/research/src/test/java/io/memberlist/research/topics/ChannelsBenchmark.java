package io.memberlist.research.topics;

import io.memberlist.research.peers.Benchmarks;
import io.memberlist.research.topics.SimulatedTopic.Cost;
import java.math.BigDecimal;
import java.math.MathContext;
import java.text.NumberFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Measures cluster events, channels and cache evictions, one system at a time. With {@code
 * -Ddocs=write} the results of a whole run replace their tables in {@code docs/figures.md}.
 *
 * <p>{@code -Dchannels.rows=events,latency} selects rows, {@code -Dchannels.members=3} the cluster
 * sizes, and {@code -Dchannels.seconds=0.2} shortens the rounds.
 */
class ChannelsBenchmark {

  private static final String ALL_ROWS =
      "events,bytes,latency,ask,tenfold,evictions,loss,receivers";
  private static final String ALL_SIZES = "3,8";
  private static final List<String> ROWS = setting("channels.rows", ALL_ROWS);
  private static final List<String> SIZES = setting("channels.members", ALL_SIZES);
  private static final String SECONDS = System.getProperty("channels.seconds", "1");
  private static final double MIB = 1 << 20;

  private final StringBuilder compared =
      new StringBuilder(
          "| | members | this library | the other | ratio |\n|---|---|---|---|---|\n");
  private final StringBuilder alone =
      new StringBuilder("| this library alone | result |\n|---|---|\n");
  private final StringBuilder costs =
      new StringBuilder(
          "| the sender's cost, simulated | 100 receivers | 1,000 receivers |\n|---|---|---|\n");

  private static List<String> setting(String name, String otherwise) {
    return List.of(System.getProperty(name, otherwise).split(","));
  }

  @Test
  void compare() throws Exception {
    if (!List.of(ALL_ROWS.split(",")).containsAll(ROWS)) {
      throw new IllegalArgumentException("channels.rows=" + ROWS + ": choose from " + ALL_ROWS);
    }
    for (var members : SIZES) {
      events(members);
      bytes(members);
      ask(members);
    }
    if (ROWS.contains("evictions")) {
      var result = TrialProcess.launch(EvictionTrial.class);
      row(
          "making 10,000 evictions on one of 3 instances that have just started takes",
          result.get("evicting"),
          "s");
      row(
          "from the first of those evictions until no instance has a stale entry takes",
          result.get("stale"),
          "s");
    }
    if (ROWS.contains("loss")) {
      loss();
    }
    if (ROWS.contains("receivers")) {
      receivers();
    }
    var tables = String.join("\n", compared, alone, costs);
    if (String.join(",", ROWS).equals(ALL_ROWS) && String.join(",", SIZES).equals(ALL_SIZES)) {
      Benchmarks.report("channels", tables);
    } else {
      System.out.println(tables);
    }
  }

  private void events(String members) throws Exception {
    var measures = new ArrayList<String>();
    if (ROWS.contains("events")) {
      measures.add("rate");
    }
    if (ROWS.contains("latency")) {
      measures.add("latency");
    }
    var theirs = trial(Contender.HAZELCAST, members, measures);
    if (ROWS.contains("tenfold") && members.equals(SIZES.get(0))) {
      measures.add("tenfold");
    }
    var ours = trial(Contender.EVENTS, members, measures);
    ratio("Spring events a second, beside Hazelcast's topic", members, "rate", ours, theirs);
    if (measures.contains("rate")) {
      var nested = trial(Contender.NESTED_EVENTS, members, List.of("rate"));
      ratio(
          "Spring events with a list in each, a second, beside Hazelcast's topic",
          members,
          "rate",
          nested,
          theirs);
    }
    ratio("one event alone, ms, beside Hazelcast's topic", members, "latency", ours, theirs);
    if (measures.contains("tenfold")) {
      row(
          "ten times as many events among %s instances take".formatted(members),
          ours.get("tenfoldSeconds") / ours.get("onceSeconds"),
          "times as long");
      row(
          "the heap of all %s instances after the shorter run is".formatted(members),
          ours.get("onceHeap") / MIB,
          "MiB");
      row("their heap after ten times as many events is", ours.get("tenfoldHeap") / MIB, "MiB");
    }
  }

  private void bytes(String members) throws Exception {
    if (ROWS.contains("bytes")) {
      var theirs = trial(Contender.JGROUPS, members, List.of("rate", "paced"));
      var ours = trial(Contender.CHANNEL, members, List.of("rate", "paced"));
      ratio("messages a second on a channel, beside JGroups", members, "rate", ours, theirs);
      ratio(
          "the same if the publisher stays within 2,000 messages", members, "paced", ours, theirs);
    }
  }

  private void ask(String members) throws Exception {
    if (ROWS.contains("ask")) {
      var theirs = TrialProcess.launch(RequestTrial.class, "jgroups", members, SECONDS);
      var ours = TrialProcess.launch(RequestTrial.class, "requests", members, SECONDS);
      ratio("asking all, ms, beside JGroups' RpcDispatcher", members, "ask", ours, theirs);
    }
  }

  private static Map<String, Double> trial(
      Contender contender, String members, List<String> measures) throws Exception {
    if (measures.isEmpty()) {
      return Map.of();
    }
    var args = Stream.concat(Stream.of(contender.name(), members, SECONDS), measures.stream());
    return TrialProcess.launch(TopicTrial.class, args.toArray(String[]::new));
  }

  private void loss() {
    var topic = new SimulatedTopic(100, 0.3);
    var single = IntStream.range(0, 21).mapToDouble(i -> topic.publish(1).seconds()).toArray();
    row(
        "one message reaches 100 simulated members at 30 % packet loss in a median of",
        TopicTrial.median(single), "s");
    row("10,000 messages reach those members in", topic.publish(10_000).seconds(), "s");
  }

  private void receivers() {
    var one = new ArrayList<Cost>();
    var burst = new ArrayList<Cost>();
    for (int count : new int[] {100, 1000}) {
      var topic = new SimulatedTopic(count + 1, 0);
      one.add(topic.publish(1));
      burst.add(topic.publish(1000));
    }
    cost("packets for one message", one, Cost::packets);
    cost("kB sent for one message", one, each -> each.bytes() / 1e3);
    cost("packets for 1,000 messages at once", burst, Cost::packets);
    cost("writes to TCP connections for 1,000 messages at once", burst, Cost::streamWrites);
    cost("kB sent for 1,000 messages at once", burst, each -> each.bytes() / 1e3);
    cost(
        "kB kept until the receivers have confirmed those 1,000 messages",
        burst,
        each -> each.backlog() / 1e3);
  }

  private void ratio(
      String title,
      String members,
      String measure,
      Map<String, Double> ours,
      Map<String, Double> theirs) {
    if (theirs.containsKey(measure)) {
      double a = ours.get(measure);
      double b = theirs.get(measure);
      compared.append(
          "| %s | %s | %s | %s | %s |\n".formatted(title, members, text(a), text(b), text(a / b)));
    }
  }

  private void row(String title, double value, String unit) {
    alone.append("| %s | %s %s |\n".formatted(title, text(value), unit));
  }

  private void cost(String title, List<Cost> columns, ToDoubleFunction<Cost> figure) {
    var cells = columns.stream().map(each -> text(figure.applyAsDouble(each))).toList();
    costs.append("| %s | %s |\n".formatted(title, String.join(" | ", cells)));
  }

  private static String text(double value) {
    var format = NumberFormat.getInstance(Locale.US);
    return format.format(BigDecimal.valueOf(value).round(new MathContext(3)));
  }
}
