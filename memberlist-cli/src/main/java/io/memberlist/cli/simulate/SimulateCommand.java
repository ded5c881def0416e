package io.memberlist.cli.simulate;

import io.memberlist.cli.MissingCommandException;
import io.memberlist.cli.Stdio;
import io.memberlist.research.experiment.paper.Papers;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Groups the subcommands that simulate clusters in virtual time. */
@Command(
    name = "simulate",
    description = {
      "Runs clusters in virtual time.",
      "It offers experiments, random fault campaigns and measurements."
    },
    subcommands = {
      ListCommand.class,
      CampaignCommand.class,
      ReplayCommand.class,
      TuningCommand.class,
      SpeedCommand.class,
      GainsCommand.class,
      BroadcastCommand.class
    })
public final class SimulateCommand implements Runnable {

  private final Stdio stdio;
  private CommandSpec spec = CommandSpec.create();

  /** Creates the command. */
  public SimulateCommand(Stdio stdio) {
    this.stdio = stdio;
  }

  /** Receives the command's model from picocli, and adds a subcommand for each experiment. */
  @Spec
  void spec(CommandSpec read) {
    spec = read;
    for (var experiment : Papers.all()) {
      var command = new CommandLine(new ExperimentCommand(stdio, experiment));
      command.getCommandSpec().usageMessage().description(experiment.question());
      read.addSubcommand(experiment.id(), command);
    }
  }

  @Override
  public void run() {
    throw new MissingCommandException(
        spec,
        "a command is missing: list, E1 to E9, tuning, campaign, replay, speed, gains or"
            + " broadcast");
  }
}
