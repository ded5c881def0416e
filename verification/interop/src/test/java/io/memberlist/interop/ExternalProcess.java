package io.memberlist.interop;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A child process that writes its log into {@code target/external-logs} and ends with the test. */
final class ExternalProcess implements AutoCloseable {

  /** Options for one that runs on Java: it has no time to pay for more, beside many others. */
  static final List<String> SHORT_LIVED_JVM =
      List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");

  private static final Path LOGS = Path.of("target", "external-logs");

  private final Process process;
  private final Path log;

  ExternalProcess(String name, List<String> commandLine) {
    this(name, commandLine, Map.of());
  }

  ExternalProcess(String name, List<String> commandLine, Map<String, String> environment) {
    try {
      Files.createDirectories(LOGS);
      log = Files.createTempFile(LOGS, name + "-", ".txt");
      var builder =
          new ProcessBuilder(commandLine).redirectErrorStream(true).redirectOutput(log.toFile());
      builder.environment().putAll(environment);
      process = Spawning.start(builder);
    } catch (IOException e) {
      throw new UncheckedIOException("could not start " + commandLine, e);
    }
  }

  boolean isAlive() {
    return process.isAlive();
  }

  long pid() {
    return process.pid();
  }

  /** Where it writes to. */
  Path logFile() {
    return log;
  }

  /** Of a process that has ended. */
  int exitCode() {
    return process.exitValue();
  }

  /** Asks it to end, as Ctrl-C does. */
  void terminate() {
    process.destroy();
  }

  /** What the process has written, for the message of a failure. */
  String log() {
    try {
      return Files.readString(log);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly();
    process.onExit().orTimeout(Await.LIMIT.toSeconds(), TimeUnit.SECONDS).join();
  }

  /** Sends a POSIX signal, such as {@code STOP}. */
  static void signal(long pid, String name) {
    var result = run(List.of("kill", "-" + name, Long.toString(pid)));
    if (result.exitCode() != 0) {
      throw new AssertionError("process " + pid + " cannot be signalled: " + result.output());
    }
  }

  /** Output of a program that ends by itself; what it writes is returned also if it fails. */
  static Result run(List<String> commandLine) {
    try {
      var process = Spawning.start(new ProcessBuilder(commandLine).redirectErrorStream(true));
      process.getOutputStream().close();
      var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return new Result(process.waitFor(), output);
    } catch (IOException e) {
      throw new UncheckedIOException("could not run " + commandLine, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while running " + commandLine, e);
    }
  }

  /** How a program ended and what it wrote. */
  record Result(int exitCode, String output) {}
}
