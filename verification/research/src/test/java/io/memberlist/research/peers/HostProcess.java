package io.memberlist.research.peers;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A running {@link Host}, measured from outside, so in the same way for every library. */
final class HostProcess {

  private static final File LOG = new File("target/peers.log");

  private final Library library;
  private final Process process;

  HostProcess(Library library, int firstPort, String... jvmOptions) throws IOException {
    this.library = library;
    process =
        new ProcessBuilder(library.command(firstPort, jvmOptions))
            .redirectError(Redirect.appendTo(LOG))
            .start();
  }

  long ask(String command) throws IOException {
    var late = CompletableFuture.delayedExecutor(10, TimeUnit.MINUTES);
    var watchdog = CompletableFuture.runAsync(this::kill, late);
    process.outputWriter(UTF_8).append(command).append('\n').flush();
    var answer = process.inputReader(UTF_8).readLine();
    watchdog.cancel(false);
    if (answer == null) {
      throw new IOException(library.title + " did not answer '" + command + "'; see " + LOG);
    }
    return Long.parseLong(answer);
  }

  double cpuSeconds() {
    return process.info().totalCpuDuration().orElseThrow().toNanos() / 1e9;
  }

  /**
   * Counters of the process at one moment.
   *
   * @param jitSeconds the part of {@code cpuSeconds} that the JIT compilers took
   * @param wakeUps of each thread
   */
  record Usage(
      long nanos, double cpuSeconds, double jitSeconds, long bytesSent, Map<Path, Long> wakeUps) {

    double cpuPercentSince(Usage before) {
      return rate(100 * (cpuSeconds - before.cpuSeconds), before);
    }

    double jitPercentSince(Usage before) {
      return rate(100 * (jitSeconds - before.jitSeconds), before);
    }

    double bytesPerSecondSince(Usage before) {
      return rate(bytesSent - before.bytesSent, before);
    }

    double wakeUpsPerSecondSince(Usage before) {
      return rate(
          wakeUps.entrySet().stream()
              .mapToLong(now -> now.getValue() - before.wakeUps.getOrDefault(now.getKey(), 0L))
              .sum(),
          before);
    }

    private double rate(double amount, Usage before) {
      return amount * 1e9 / (nanos - before.nanos);
    }
  }

  Usage usage() throws IOException {
    long sent = ask("sent");
    var wakeUps = new HashMap<Path, Long>();
    long jitNanos = 0;
    try (var threads = Files.list(Path.of("/proc/" + process.pid() + "/task"))) {
      for (var thread : threads.toList()) {
        try {
          var rest = Files.readString(thread.resolve("status")).split("\nvoluntary_ctxt_switches:");
          wakeUps.put(thread, Long.valueOf(rest[1].strip().split("\n")[0]));
          if (rest[0].contains("CompilerThre")) { // Linux cuts names at 15 characters
            jitNanos += Long.parseLong(Files.readString(thread.resolve("schedstat")).split(" ")[0]);
          }
        } catch (IOException e) {
          // the thread has just ended
        }
      }
    }
    return new Usage(System.nanoTime(), cpuSeconds(), jitNanos / 1e9, sent, wakeUps);
  }

  void signal(String name) throws IOException, InterruptedException {
    new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid()).start().waitFor();
  }

  void kill() {
    process.destroyForcibly();
  }
}
