package io.memberlist.cli.simulate;

import io.memberlist.simulator.SimulationFailure;
import io.memberlist.simulator.Variant;
import io.memberlist.simulator.campaign.CampaignResult;
import io.memberlist.simulator.campaign.CampaignRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Repeats one run of {@link CampaignCommand} from its seed. */
@Command(
    name = "replay",
    description = "Repeats one run of a campaign; exits 1 if it fails again.",
    mixinStandardHelpOptions = true,
    sortOptions = false)
public final class ReplayCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Option(names = "--seed", required = true, paramLabel = "N", description = "Seed of the run.")
  private long seed;

  @Option(
      names = "--nodes",
      paramLabel = "MAX",
      defaultValue = "64",
      description = "Maximum cluster size, as for the campaign (${DEFAULT-VALUE}).")
  private int nodes;

  @Option(
      names = "--variant",
      paramLabel = "compat|improved",
      description = "Protocol behaviour; by default the seed decides.")
  private @Nullable Variant variant;

  @Option(
      names = "--events",
      paramLabel = "FILE",
      description = "Writes the event log to this file as JSON lines.")
  private @Nullable Path events;

  /** Called by picocli. */
  public ReplayCommand() {}

  @Override
  public Integer call() throws IOException {
    if (nodes < 2) {
      throw new ParameterException(spec.commandLine(), "--nodes must be at least 2");
    }
    var out = spec.commandLine().getOut();
    try {
      var result = run();
      out.printf(
          Locale.ROOT,
          "seed %d held: %d nodes, %.1f s of virtual time, %d packets, converged after %.1f s of at"
              + " most %.1f s, hash %016x%n",
          seed,
          result.nodes(),
          result.time().toNanos() / 1e9,
          result.packets(),
          result.convergence().toNanos() / 1e9,
          result.bound().toNanos() / 1e9,
          result.hash());
      out.println(result.coverage());
      return 0;
    } catch (SimulationFailure e) {
      out.println("seed " + seed + " failed: " + e.getMessage());
      return 1;
    }
  }

  private CampaignResult run() throws IOException {
    var file = events;
    if (file == null) {
      return CampaignRun.run(seed, nodes, variant, null);
    }
    try (var writer = Files.newBufferedWriter(file)) {
      return CampaignRun.run(seed, nodes, variant, writer);
    }
  }
}
