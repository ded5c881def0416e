package io.memberlist.interop;

import io.memberlist.interop.ClusterNode.KeyOperation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Our command line or the Go library's; what it says is in a file of its name. */
final class SoakAgent extends SoakMember {

  private final AgentProcess process;
  private final Path log;

  SoakAgent(
      Kind kind,
      String name,
      String address,
      List<String> machine,
      List<String> keys,
      List<String> seeds,
      Path logs) {
    super(name, address);
    log = logs.resolve(name + ".log");
    var line = Stream.of(machine, Programs.commandLine(kind)).flatMap(List::stream);
    var command = new ArrayList<>(line.toList());
    command.addAll(List.of("agent", "--json", "--name", name, "--bind", address, "--port=7946"));
    if (!kind.isGo()) {
      command.add("--improved");
    }
    keys.forEach(key -> command.addAll(List.of("--key", key)));
    seeds.forEach(seed -> command.addAll(List.of("--join", seed)));
    process = new AgentProcess(command);
    process.demand("quiet");
  }

  @Override
  protected List<Change> news() {
    var changes = new ArrayList<Change>();
    var lines = new ArrayList<String>();
    for (var event : process.takeEvents()) {
      switch (event.path("ev").asString("")) {
        case "join" -> changes.add(change(true, event));
        case "leave" -> changes.add(change(false, event));
        case "reply", "localState", "mergeState", "broadcastDone" -> {
          continue;
        }
        default -> {}
      }
      lines.add(event.toString());
    }
    try {
      Files.write(log, lines, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return changes;
  }

  private static Change change(boolean came, JsonNode event) {
    return new Change(
        came, event.at("/node/name").asString(), event.path("reason").asString("unknown"));
  }

  /** Sends a message of that size to a member; it may get lost. */
  void send(boolean reliable, String to, int size) {
    process.command(reliable ? "sendReliable" : "sendBestEffort", "to", to, "size", size);
  }

  void broadcast(int size) {
    process.demand("broadcast", "size", size);
  }

  /** User messages that have arrived. */
  long messages() {
    return process.demand("msgs").get("count").asLong();
  }

  @Override
  void leave() {
    process.demand("leave");
    process.close();
  }

  @Override
  void keyring(KeyOperation operation, String key) {
    process.demand("keys", "op", operation.name().toLowerCase(Locale.ROOT), "key", key);
  }

  @Override
  protected long heap() {
    return process.demand("mem").get("heap").asLong();
  }

  @Override
  long pid() {
    return process.pid();
  }

  @Override
  boolean isAlive() {
    return process.isAlive();
  }

  @Override
  public void close() {
    process.close();
  }
}
