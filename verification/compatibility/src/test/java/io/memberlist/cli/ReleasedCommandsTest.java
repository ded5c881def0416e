package io.memberlist.cli;

import io.memberlist.compatibility.Released;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** A script that calls the command line of the release can call today's. */
class ReleasedCommandsTest {

  @Test
  void everyCommandKeepsItsOptions() throws IOException {
    var today = new TreeMap<String, Set<String>>();
    add(Main.commandLine(Stdio.system(), Commands.NAMES), today);

    Released.read("commands.txt", today).assertAllIn(today);
  }

  private static void add(CommandLine command, Map<String, Set<String>> commands) {
    var spec = command.getCommandSpec();
    var arguments = new TreeSet<String>();
    for (var option : spec.options()) {
      for (var name : option.names()) {
        arguments.add(name + value(option));
      }
    }
    for (var input : spec.positionalParameters()) {
      arguments.add(position(input) + value(input));
    }
    commands.put(spec.qualifiedName(), arguments);
    command.getSubcommands().values().forEach(each -> add(each, commands));
  }

  private static String position(PositionalParamSpec input) {
    return "input " + input.index();
  }

  private static String value(ArgSpec argument) {
    var arity = argument.arity();
    return (arity.max() == 0 ? "" : arity.min() == 0 ? "[=VALUE]" : "=VALUE")
        + (argument.isMultiValue() ? ", repeatable" : "");
  }
}
