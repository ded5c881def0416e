package io.memberlist.research.topics;

import static io.memberlist.research.topics.Contender.BEAN_EVENTS;
import static io.memberlist.research.topics.Contender.CHANNEL;
import static io.memberlist.research.topics.Contender.EVENTS;
import static io.memberlist.research.topics.Contender.HAZELCAST;
import static io.memberlist.research.topics.Contender.HAZELCAST_EVENTS;
import static io.memberlist.research.topics.Contender.JACKSON_ALONE;
import static io.memberlist.research.topics.Contender.JGROUPS;
import static io.memberlist.research.topics.Contender.JGROUPS_EVENTS;
import static io.memberlist.research.topics.Contender.LISTENERS_ALONE;
import static io.memberlist.research.topics.Contender.NESTED_EVENTS;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.memberlist.research.peers.Benchmarks;
import io.memberlist.research.topics.EvictionTrial.Load;
import io.memberlist.research.topics.SimulatedTopic.Cost;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.NumberFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/**
 * Measures cluster events, channels and cache evictions, one system at a time. With {@code
 * -Ddocs=write} the results of a whole run replace their tables in {@code docs/dev/measuring.md}.
 *
 * <p>{@code -Dchannels.rows=events,ask} selects rows, {@code -Dchannels.members=3} the cluster
 * sizes, {@code -Dchannels.passes=1} the JVMs for each contender, {@code -Dchannels.warmUp=120}
 * sets the rounds of every warm-up, and {@code -Dchannels.seconds=0.2} shortens the rounds.
 */
class ChannelsBenchmark {

  private static final String ALL_ROWS =
      "json,transactions,events,bytes,ask,parts,evictions,loss,receivers";
  private static final String ALL_SIZES = "3,8";
  private static final List<String> ROWS = setting("channels.rows", ALL_ROWS);
  private static final List<String> SIZES = setting("channels.members", ALL_SIZES);
  private static final String SECONDS = System.getProperty("channels.seconds", "1");
  private static final Path TABLES_SO_FAR = Path.of("target", "channels.md");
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
    var parts = new ArrayList<Executable>();
    parts.add(part(this::json, "json"));
    parts.add(part(this::transactions, "transactions"));
    for (var members : SIZES) {
      parts.add(part(() -> events(members), "events"));
      parts.add(part(() -> bytes(members), "bytes"));
      parts.add(part(() -> ask(members), "ask"));
    }
    parts.add(part(this::parts, "parts"));
    parts.add(part(this::evictions, "evictions"));
    parts.add(part(this::loss, "loss"));
    parts.add(part(this::receivers, "receivers"));
    Files.deleteIfExists(TABLES_SO_FAR);
    assertAll(parts); // A failed part does not stop the later ones.
    if (String.join(",", ROWS).equals(ALL_ROWS) && String.join(",", SIZES).equals(ALL_SIZES)) {
      Benchmarks.report("channels", tables());
    } else {
      System.out.println(tables());
    }
  }

  /** Returns a task that measures some rows if they are selected, and saves the tables so far. */
  private Executable part(Executable measurement, String rows) {
    return () -> {
      if (ROWS.contains(rows)) {
        measurement.execute();
        Files.writeString(TABLES_SO_FAR, tables());
      }
    };
  }

  private String tables() {
    return String.join("\n", compared, alone, costs);
  }

  /** Compares equal work among three members. */
  private void json() throws Exception {
    var results =
        Comparison.run(
            List.of(JGROUPS_EVENTS, EVENTS, BEAN_EVENTS, HAZELCAST_EVENTS),
            (contender, _) ->
                contender == EVENTS || contender == HAZELCAST_EVENTS
                    ? trial(TopicTrial.class, contender, "3", "latency", "quiet", "large")
                    : trial(TopicTrial.class, contender, "3"));
    ratio(
        "Spring events a second, beside JGroups with JSON and a Spring listener",
        "3",
        results.cells("rate", EVENTS, JGROUPS_EVENTS));
    ratio(
        "µs of CPU for each of those events",
        "3",
        results.cells("rateCpu", EVENTS, JGROUPS_EVENTS));
    ratio(
        "the same events as beans, a second",
        "3",
        results.cells("rate", BEAN_EVENTS, JGROUPS_EVENTS));
    BiConsumer<String, String> row =
        (measure, title) -> ratio(title, "3", results.cells(measure, EVENTS, HAZELCAST_EVENTS));
    row.accept("rate", "Spring events a second, beside Hazelcast with JSON and a Spring listener");
    row.accept("rateCpu", "µs of CPU for each of those events");
    row.accept("cold", "events a second in the first ten seconds");
    row.accept("coldCpu", "µs of CPU for each event in the first ten seconds");
    row.accept("large", "events of 50 kB a second");
    row.accept("largeCpu", "µs of CPU for each event of 50 kB");
    row.accept("latency", "one event alone, ms");
    row.accept("quiet", "one event after 9 s of quiet, ms");
    ratio(
        "threads started for that event",
        "3",
        results.cellsWithoutRatio("quietThreads", EVENTS, HAZELCAST_EVENTS));
  }

  private void transactions() throws Exception {
    var warmUp = System.getProperty("channels.warmUp", "60");
    var results =
        Comparison.run(
            List.of(EVENTS),
            (_, _) -> TrialProcess.launch(TransactionTrial.class, SECONDS, warmUp));
    ratio(
        "events a second, each in a transaction, beside ours without one",
        "3",
        results.cellsOf(EVENTS, "with", "without"));
  }

  private void events(String members) throws Exception {
    boolean small = members.equals("3");
    var results =
        Comparison.run(
            List.of(HAZELCAST, EVENTS, NESTED_EVENTS),
            (contender, pass) -> {
              if (contender == NESTED_EVENTS) {
                return trial(TopicTrial.class, contender, members);
              }
              return small && contender == EVENTS && pass == 0
                  ? trial(TopicTrial.class, contender, members, "latency", "tenfold")
                  : trial(TopicTrial.class, contender, members, "latency");
            });
    ratio(
        "Spring events a second, beside Hazelcast's topic",
        members,
        results.cells("rate", EVENTS, HAZELCAST));
    if (small) {
      tenfold(results.firstPass(EVENTS));
    }
    ratio(
        "Spring events with a list in each, a second, beside Hazelcast's topic",
        members,
        results.cells("rate", NESTED_EVENTS, HAZELCAST));
    ratio(
        "one event alone, ms, beside Hazelcast's topic",
        members,
        results.cells("latency", EVENTS, HAZELCAST));
  }

  private void tenfold(Map<String, Double> result) {
    row(
        "ten times as many events among 3 instances take",
        result.get("tenfoldSeconds") / result.get("onceSeconds"),
        "times as long");
    row(
        "the heap of all 3 instances after the shorter run is",
        result.get("onceHeap") / MIB,
        "MiB");
    row("their heap after ten times as many events is", result.get("tenfoldHeap") / MIB, "MiB");
  }

  private void bytes(String members) throws Exception {
    var results =
        Comparison.run(
            List.of(JGROUPS, CHANNEL),
            (contender, pass) -> trial(TopicTrial.class, contender, members, "paced"));
    ratio(
        "messages a second on a channel, beside JGroups",
        members,
        results.cells("rate", CHANNEL, JGROUPS));
    ratio(
        "the same if the publisher stays within 2,000 messages",
        members,
        results.cells("paced", CHANNEL, JGROUPS));
  }

  private void ask(String members) throws Exception {
    var results =
        Comparison.run(
            List.of(JGROUPS, CHANNEL),
            (contender, pass) -> trial(RequestTrial.class, contender, members));
    ratio(
        "asking all, ms, beside JGroups' RpcDispatcher",
        members,
        results.cells("ask", CHANNEL, JGROUPS));
  }

  private static Map<String, Double> trial(
      Class<?> main, Contender contender, String members, String... measures) throws Exception {
    int warmUp = Integer.getInteger("channels.warmUp", warmUpRounds(contender, members));
    var common = Stream.of(contender.name(), members, SECONDS, String.valueOf(warmUp));
    return TrialProcess.launch(
        main, Stream.concat(common, Stream.of(measures)).toArray(String[]::new));
  }

  /**
   * Contenders that are compared get the same warm-up. Spring events need the longest, and all need
   * more in a larger cluster, because the JIT compilers share the cores with all members.
   */
  private static int warmUpRounds(Contender contender, String members) {
    return switch (contender) {
      case EVENTS, NESTED_EVENTS, BEAN_EVENTS, HAZELCAST, HAZELCAST_EVENTS, JGROUPS_EVENTS ->
          Integer.parseInt(members) <= 3 ? 60 : 120;
      case CHANNEL, JGROUPS -> Integer.parseInt(members) <= 3 ? 30 : 60;
      case JACKSON_ALONE, LISTENERS_ALONE -> 12;
    };
  }

  /** Measures the work that an event among three members needs on any transport. */
  private void parts() throws Exception {
    row(
        "for each event among 3 instances, Jackson by itself (one write, two reads) takes",
        trial(TopicTrial.class, JACKSON_ALONE, "3").get("rateCpu"),
        "µs of CPU");
    row(
        "for each such event, Spring's listener by itself (three calls) takes",
        trial(TopicTrial.class, LISTENERS_ALONE, "3").get("rateCpu"),
        "µs of CPU");
  }

  private void evictions() throws Exception {
    var warmUp = System.getProperty("channels.warmUp", "30");
    var results =
        Comparison.run(
            List.of(SharedCache.values()),
            (cache, _) -> TrialProcess.launch(EvictionTrial.class, cache.name(), SECONDS, warmUp));
    for (var other : List.of(SharedCache.INFINISPAN_ASYNC, SharedCache.INFINISPAN_SYNC)) {
      var mode = other == SharedCache.INFINISPAN_ASYNC ? "asynchronous" : "synchronous";
      for (var load : Load.values()) {
        var keys = load.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        ratio(
            load == Load.NUMBERS
                ? "evictions of %s a second, beside %s Infinispan".formatted(keys, mode)
                : "of " + keys,
            "3",
            results.cells(load.name(), SharedCache.MEMBERLIST, other));
      }
    }
  }

  private void loss() {
    var topic = new SimulatedTopic(100, 0.3);
    var single = IntStream.range(0, 21).mapToDouble(i -> topic.publish(1).seconds());
    row(
        "one message reaches 100 simulated members at 30 % packet loss in a median of",
        new Samples(single).median(), "s");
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

  private void ratio(String title, String members, String cells) {
    compared.append("| %s | %s | %s |\n".formatted(title, members, cells));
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
