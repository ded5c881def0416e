package io.memberlist.eureka;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.awaitility.Awaitility;

/** A machine that runs one program at a time, and remembers the calls that its programs made. */
final class Host {

  private static final Duration HUNG = Duration.ofMinutes(10);

  private final String name;
  private final String address;
  private final String namespace;
  private final Path folder;
  private final Network network;
  private final Queue<Call> calls = new ConcurrentLinkedQueue<>();
  private volatile Process process;
  private volatile long readyAt;
  private volatile int listed;

  Host(String name, String address, String namespace, Path folder, Network network) {
    this.name = name;
    this.address = address;
    this.namespace = namespace;
    this.folder = folder;
    this.network = network;
  }

  String name() {
    return name;
  }

  String address() {
    return address;
  }

  String namespace() {
    return namespace;
  }

  /** Waits for what is bound to happen. The limit only ends a run that hangs. */
  static void await(String what, Callable<Boolean> condition) {
    Awaitility.await(what)
        .atMost(HUNG)
        .pollInterval(Duration.ofMillis(50))
        .dontCatchUncaughtExceptions()
        .until(condition);
  }

  /** Replaces the program's {@code application.properties}, in which the last value counts. */
  void configure(String... sections) throws IOException {
    // A node would take the machine's name, which all namespaces share.
    var common = "host=" + name + "\nmemberlist.name=${host}\nspring.main.banner-mode=off\n";
    Files.writeString(
        folder.resolve("application.properties"), common + String.join("\n", sections));
  }

  /** Starts a program without waiting for it. */
  void start(Class<?> program, Set<Library> libraries) throws IOException {
    var command =
        inside(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-Xmx256m",
            "-Djdk.net.hosts.file=" + network.hostsFile(),
            "-cp",
            Library.classPath(libraries),
            program.getName());
    readyAt = 0;
    listed = 0;
    var started =
        new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true).start();
    process = started;
    var reader = new Thread(() -> read(started), name);
    reader.setDaemon(true);
    reader.start();
  }

  private void read(Process source) {
    try (var log = Files.newBufferedWriter(folder.resolve("log"), CREATE, APPEND)) {
      for (String line; (line = source.inputReader().readLine()) != null; ) {
        if (line.startsWith("call ")) {
          calls.add(Call.parse(line));
        } else if (line.startsWith("listed ")) {
          listed = Integer.parseInt(line.substring("listed ".length()));
        } else if (line.equals("ready")) {
          readyAt = System.currentTimeMillis();
        }
        log.append(line).append('\n').flush();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Waits until the program has started, and returns when that was. */
  long awaitReady() {
    await(name + " starts", () -> readyAt > 0 || !process.isAlive());
    if (!process.isAlive()) {
      throw new AssertionError(name + " has ended: see " + folder.resolve("log"));
    }
    return readyAt;
  }

  /** Sends SIGTERM without waiting. */
  void terminate() {
    process.toHandle().destroy(); // Process.destroy would also close the program's output.
  }

  void awaitExit() {
    await(name + " ends", () -> !process.isAlive());
  }

  void kill() {
    if (process != null) {
      process.toHandle().destroyForcibly();
      process.onExit().join();
    }
  }

  /** Posts to the program's web server on port 8080. */
  void post(String path, String json) {
    var url = "http://127.0.0.1:8080" + path;
    var limit = String.valueOf(HUNG.toSeconds());
    Network.run(inside("curl", "-sSf", "--noproxy", "*", "-m", limit, "--json", json, url));
  }

  /** Silently drops the packets that match any of the expressions of nftables, in and out. */
  void drop(String... matches) {
    var rules = String.join(" drop; ", matches) + " drop;";
    var chains =
        "chain in { type filter hook input priority 0; %1$s };"
            + " chain out { type filter hook postrouting priority 0; %1$s };";
    Network.run(inside("nft", "table inet fault { " + chains.formatted(rules) + " }"));
  }

  void stopDropping() {
    Network.run(inside("nft", "delete table inet fault"));
  }

  private String[] inside(String... command) {
    var all = new ArrayList<>(List.of("ip", "netns", "exec", namespace));
    all.addAll(List.of(command));
    return all.toArray(String[]::new);
  }

  /** Returns the ended calls that began at or after a time. */
  List<Call> callsSince(long millis) {
    return calls.stream().filter(call -> call.start() >= millis).toList();
  }

  /** Returns how many instances of its target the program's registry lists. */
  int listed() {
    return listed;
  }
}
