package io.memberlist.cli;

import io.memberlist.cli.agent.AgentCommand;
import io.memberlist.cli.cluster.ClusterCommand;
import io.memberlist.cli.decode.DecodeCommand;
import io.memberlist.cli.simulate.SimulateCommand;
import io.memberlist.cli.table.InstancesCommand;
import io.memberlist.cli.table.MembersCommand;
import io.memberlist.cli.table.WatchCommand;
import java.util.List;
import picocli.AutoComplete.GenerateCompletion;

/**
 * Creates subcommands on demand, because picocli's reflection over all their options takes longer
 * than starting a node. Normally only the named command is created; shell completion and the
 * top-level help need them all. Add a new command to both {@link #NAMES} and {@link #create}.
 */
final class Commands {

  private static final String COMPLETION = "generate-completion";

  /** The command names, in the order that {@code --help} lists them. */
  static final List<String> NAMES =
      List.of(
          "agent",
          "members",
          "watch",
          "instances",
          "keygen",
          "decode",
          "cluster",
          "simulate",
          "version",
          COMPLETION);

  private Commands() {}

  /** Returns the names of the commands to create for these arguments. */
  static List<String> neededFor(String... arguments) {
    boolean one =
        arguments.length > 0 && NAMES.contains(arguments[0]) && !arguments[0].equals(COMPLETION);
    return one ? List.of(arguments[0]) : NAMES;
  }

  static Object create(String name, Stdio stdio) {
    return switch (name) {
      case "agent" -> new AgentCommand(stdio);
      case "members" -> new MembersCommand(stdio);
      case "watch" -> new WatchCommand(stdio);
      case "instances" -> new InstancesCommand(stdio);
      case "keygen" -> new KeygenCommand(stdio);
      case "decode" -> new DecodeCommand(stdio);
      case "cluster" -> new ClusterCommand(stdio);
      case "simulate" -> new SimulateCommand(stdio);
      case "version" -> new VersionCommand(stdio);
      case COMPLETION -> new GenerateCompletion();
      default -> throw new IllegalArgumentException("no command is named " + name);
    };
  }
}
