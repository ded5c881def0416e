package io.memberlist.cli.simulate;

import io.memberlist.research.experiment.paper.Papers;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Lists the experiments. */
@Command(
    name = "list",
    description = "Lists the experiments and their questions.",
    mixinStandardHelpOptions = true)
public final class ListCommand implements Runnable {

  @Spec private CommandSpec spec;

  /** Called by picocli. */
  public ListCommand() {}

  @Override
  public void run() {
    for (var experiment : Papers.all()) {
      spec.commandLine().getOut().println(experiment.id() + "  " + experiment.question());
    }
  }
}
