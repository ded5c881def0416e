package io.memberlist.research.topics;

import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Runs a trial in a JVM of its own, so that it inherits no threads, garbage or compiled code. */
final class TrialProcess {

  private static final File LOG = new File("target/channels.log");
  private static final String RESULT = "result ";

  /** Further options for the JVM of a trial, such as those of a profiler. */
  private static final String OPTIONS = System.getProperty("channels.jvm", "");

  /** Hazelcast asks for these to reach its best speed. */
  private static final List<String> HAZELCAST_OPTIONS =
      List.of(
          "--add-modules=java.se",
          "--add-exports=java.base/jdk.internal.ref=ALL-UNNAMED",
          "--add-opens=java.base/java.lang=ALL-UNNAMED",
          "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
          "--add-opens=java.management/sun.management=ALL-UNNAMED",
          "--add-opens=jdk.management/com.sun.management.internal=ALL-UNNAMED");

  interface Body {
    void run() throws Exception;
  }

  private TrialProcess() {}

  /** Runs a trial's main class, and returns its results by name. */
  static Map<String, Double> launch(Class<?> main, String... args)
      throws IOException, InterruptedException {
    // With a hosts file of its own, no library asks a name server.
    var hosts = Files.writeString(Path.of("target", "hosts"), "127.0.0.1 localhost\n");
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx1g", "-Djdk.net.hosts.file=" + hosts));
    command.add("-Dpeers.port=" + Contender.FIRST_PORT);
    command.addAll(HAZELCAST_OPTIONS);
    if (!OPTIONS.isBlank()) {
      command.addAll(List.of(OPTIONS.strip().split(" +")));
    }
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
    command.addAll(List.of(args));
    var trial = main.getSimpleName() + List.of(args);
    log(trial + " starts");
    var process = new ProcessBuilder(command).redirectError(Redirect.appendTo(LOG)).start();
    var results = new HashMap<String, Double>();
    process
        .inputReader()
        .lines()
        .filter(line -> line.startsWith(RESULT))
        .map(line -> line.split(" "))
        .forEach(words -> results.put(words[1], Double.valueOf(words[2])));
    if (process.waitFor() != 0) {
      throw new IOException(trial + " has failed; see " + LOG);
    }
    log(trial + ": " + results);
    return results;
  }

  private static void log(String line) throws IOException {
    System.out.println(line);
    Files.write(LOG.toPath(), List.of(line), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  /** Runs a trial in this process, and ends the process with the threads of its members. */
  static void run(Body trial) {
    try {
      trial.run();
    } catch (Exception | Error e) {
      e.printStackTrace();
      System.exit(1);
    }
    System.exit(0);
  }

  /** Logs a round's rate and the JIT compilers' time so far. Both level off in a warm JVM. */
  static void logRound(String phase, int round, double rate) {
    long compiling = ManagementFactory.getCompilationMXBean().getTotalCompilationTime();
    System.err.println(
        "  "
            + phase
            + " "
            + round
            + ": "
            + Math.round(rate)
            + " a second, JIT "
            + compiling
            + " ms");
  }

  static void result(String name, double value) {
    System.out.println(RESULT + name + " " + value);
  }
}
