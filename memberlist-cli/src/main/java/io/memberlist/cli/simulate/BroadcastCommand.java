package io.memberlist.cli.simulate;

import io.memberlist.research.measure.LossyBroadcast;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Measures broadcast delivery under packet loss. */
@Command(
    name = "broadcast",
    description = "Measures broadcast delivery under packet loss.",
    mixinStandardHelpOptions = true,
    sortOptions = false)
public final class BroadcastCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Option(
      names = "--runs",
      paramLabel = "N",
      defaultValue = "1000",
      description = "Number of messages, each sent in a new cluster (${DEFAULT-VALUE}).")
  private int runs;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      defaultValue = "100",
      description = "Size of the cluster (${DEFAULT-VALUE}).")
  private int nodes;

  @Option(
      names = "--loss",
      paramLabel = "P",
      defaultValue = "0.3",
      description = "Probability that a packet is lost (${DEFAULT-VALUE}).")
  private double loss;

  /** Called by picocli. */
  public BroadcastCommand() {}

  @Override
  public Integer call() {
    if (runs < 1 || nodes < 2 || !(loss >= 0 && loss <= 1)) {
      throw new ParameterException(
          spec.commandLine(), "--runs must be at least 1, --nodes 2, --loss between 0 and 1");
    }
    int complete = 0;
    long missed = 0;
    var last = Duration.ZERO;
    for (long seed = 1; seed <= runs; seed++) {
      var broadcast = LossyBroadcast.run(seed, nodes, loss);
      complete += broadcast.complete() ? 1 : 0;
      missed += broadcast.members() - broadcast.reached();
      last = broadcast.last().compareTo(last) > 0 ? broadcast.last() : last;
    }
    spec.commandLine()
        .getOut()
        .printf(
            Locale.ROOT,
            "%d of %d messages reached all %d others, %d members missed one, slowest %.2f s%n",
            complete,
            runs,
            nodes - 1,
            missed,
            last.toMillis() / 1e3);
    return 0;
  }
}
