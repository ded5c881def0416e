package io.memberlist.cli.table;

import io.memberlist.cli.DurationConverter;
import io.memberlist.cli.Interruption;
import io.memberlist.cli.Json;
import io.memberlist.cli.Stdio;
import io.memberlist.cli.agent.AgentText;
import io.memberlist.cli.agent.Events;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Polls the member table and prints the changes. */
@Command(
    name = "watch",
    description = {
      "Shows the members live, with an event for every change.",
      "It runs until it is interrupted or its output is closed, and does not join the cluster."
    },
    footer = {
      "%nExamples:",
      "  memberlist watch --join 10.0.0.5:7946",
      "  memberlist watch --url http://localhost:8080 --interval 5s --json"
    },
    sortOptions = false)
public final class WatchCommand implements Callable<Integer> {

  private static final int EVENTS_SHOWN = 10;
  private static final String REDRAW = "\u001b[H\u001b[2J";

  @Spec private CommandSpec spec;

  @Mixin private SourceOptions options = new SourceOptions();

  @Option(
      names = "--interval",
      paramLabel = "DURATION",
      defaultValue = "1s",
      converter = DurationConverter.class,
      description = "Time between polls; default ${DEFAULT-VALUE}.")
  private Duration interval = Duration.ofSeconds(1);

  @Option(
      names = "--count",
      paramLabel = "N",
      defaultValue = "0",
      description = "Stops after N polls; default 0 (unlimited).")
  private long count;

  @Option(names = "--json", description = "Prints events as JSON lines instead of a table.")
  private boolean json;

  private final Stdio stdio;

  /** Creates the command. */
  public WatchCommand(Stdio stdio) {
    this.stdio = stdio;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (interval.isZero() || count < 0) {
      throw new ParameterException(
          spec.commandLine(), "--interval must be positive and --count must not be negative");
    }
    var source = options.source(spec);
    var interruption = Interruption.on(() -> {});
    try {
      if (json) {
        report(source);
      } else {
        show(source);
      }
    } finally {
      interruption.cancel();
    }
    return 0;
  }

  /** An action that runs once per poll. */
  @FunctionalInterface
  private interface Reading {
    void take(boolean first) throws IOException;
  }

  private void repeat(Reading reading) throws IOException, InterruptedException {
    var never = new CountDownLatch(1);
    for (long n = 0; count == 0 || n < count; n++) {
      if (n > 0) {
        never.await(interval.toNanos(), TimeUnit.NANOSECONDS);
      }
      reading.take(n == 0);
    }
  }

  private void report(Source source) throws IOException, InterruptedException {
    var events = new Events(stdio, true);
    var table = new TableChanges(events);
    repeat(first -> read(source, table, events, first));
  }

  /**
   * Polls once and returns whether any event was emitted. A failure on the first poll is thrown;
   * later ones may be temporary, so they become events.
   */
  private static boolean read(Source source, TableChanges table, Events events, boolean first)
      throws IOException {
    try {
      return table.read(source.read());
    } catch (IOException e) {
      if (first) {
        throw e;
      }
      var sentence = String.valueOf(e.getMessage());
      events.emit("unreachable", Json.object().put("error", sentence), AgentText.plain(sentence));
      return true;
    }
  }

  /**
   * Prints the table with recent events below it. A terminal is redrawn on each poll; other output
   * is written only after a change or a failed poll.
   */
  private void show(Source source) throws IOException, InterruptedException {
    boolean terminal = stdio.terminal();
    var written = new ByteArrayOutputStream();
    var output = new PrintStream(written, false, StandardCharsets.UTF_8);
    var events = new Events(stdio.withOut(output), false);
    var table = new TableChanges(events);
    var recent = new ArrayDeque<String>();
    repeat(first -> {
      boolean changed = read(source, table, events, first);
      written.toString(StandardCharsets.UTF_8).lines().forEach(recent::add);
      written.reset();
      if (terminal) {
        draw(table, recent);
      } else if (changed) {
        print(table, recent);
        recent.clear();
      }
    });
  }

  private void draw(TableChanges table, Deque<String> recent) {
    while (recent.size() > EVENTS_SHOWN) {
      recent.removeFirst();
    }
    stdio.out().print(REDRAW);
    print(table, recent);
  }

  private void print(TableChanges table, Collection<String> events) {
    var nodes = List.copyOf(table.nodes());
    stdio.out().println(AgentText.plain(options.text()) + ": " + nodes.size() + " nodes");
    stdio.out().println(TableText.of(nodes, stdio.colour()));
    stdio.out().println();
    events.forEach(stdio.out()::println);
    stdio.out().flush();
  }
}
