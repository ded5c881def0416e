package io.memberlist.interop;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * Two machines of a test's own, {@code a} and {@code b}, with a cable from {@code eth0} to {@code
 * eth0}. They are network namespaces of Linux: nothing leaves them.
 */
final class TwoMachines implements AutoCloseable {

  private static final AtomicInteger COUNT = new AtomicInteger();

  private final String prefix =
      "memberlist-%d-%d-".formatted(ProcessHandle.current().pid(), COUNT.incrementAndGet());
  private final List<AgentProcess> agents = new ArrayList<>();

  /** Skips the test where network namespaces are not allowed. */
  TwoMachines() {
    Externals.IP.require();
    var result = ExternalProcess.run(List.of("ip", "netns", "add", prefix + "a"));
    if (result.exitCode() != 0) {
      Externals.missing(
          "This test needs the right to create network namespaces: " + result.output());
    }
    run("ip netns add " + prefix + "b");
    run("ip -n %sa link add eth0 type veth peer name eth0 netns %sb".formatted(prefix, prefix));
    for (var machine : List.of("a", "b")) {
      ip(machine, "link set lo up");
      ip(machine, "link set eth0 up");
    }
  }

  /** Changes the networks of a machine, in the words of the program {@code ip}. */
  void ip(String machine, String change) {
    run("ip -n " + prefix + machine + " " + change);
  }

  private static void run(String command) {
    var result = ExternalProcess.run(List.of(command.split(" ")));
    if (result.exitCode() != 0) {
      throw new AssertionError(command + ": " + result.output());
    }
  }

  /** A node on the usual port and all addresses, which has the name of its machine. */
  AgentProcess node(String machine, String options, String... ofJava) {
    var command =
        Stream.of(
                List.of("ip", "netns", "exec", prefix + machine),
                ofJava.length == 0
                    ? List.<String>of()
                    : List.of("env", "JAVA_TOOL_OPTIONS=" + String.join(" ", ofJava)),
                Programs.commandLine(Kind.AGENT),
                List.of("agent", "--json", "--bind=0.0.0.0", "--port=7946", "--name=" + machine),
                List.of(options.split(" ")))
            .flatMap(List::stream)
            .toList();
    var agent = new AgentProcess(command);
    agents.add(agent);
    return agent;
  }

  /** Returns the command line of an agent on a machine, with no options but the given ones. */
  List<String> agentCommand(String machine, String... options) {
    return Stream.of(
            List.of("ip", "netns", "exec", prefix + machine),
            Programs.commandLine(Kind.AGENT),
            List.of("agent"),
            List.of(options))
        .flatMap(List::stream)
        .toList();
  }

  @Override
  public void close() {
    agents.forEach(AgentProcess::close);
    for (var machine : List.of("a", "b")) {
      ExternalProcess.run(List.of("ip", "netns", "del", prefix + machine));
    }
  }
}
