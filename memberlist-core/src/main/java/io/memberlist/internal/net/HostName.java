package io.memberlist.internal.net;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * The name of this machine, the default name of a node. Nothing is looked up for it: a name server
 * that does not answer would hold the start back for seconds.
 */
public final class HostName {

  private static final Path LINUX = Path.of("/proc/sys/kernel/hostname");
  private static final long COMMAND_SECONDS = 2;

  private HostName() {}

  /** Returns the host name from the system, else from the environment, else an empty string. */
  public static String get() {
    return get(LINUX, System.getenv());
  }

  static String get(Path kernel, Map<String, String> environment) {
    var name = Files.isReadable(kernel) ? read(kernel) : Command.ANSWER;
    for (var variable : new String[] {"HOSTNAME", "COMPUTERNAME"}) {
      if (name.isEmpty()) {
        name = Objects.requireNonNullElse(environment.get(variable), "").strip();
      }
    }
    return name;
  }

  private static String read(Path kernel) {
    try {
      return Files.readString(kernel).strip();
    } catch (IOException _) {
      return "";
    }
  }

  /** Runs {@code hostname} on systems other than Linux, only once because it starts a process. */
  private static final class Command {
    static final String ANSWER = ask();

    private static String ask() {
      try {
        var process = new ProcessBuilder("hostname").redirectErrorStream(true).start();
        process.getOutputStream().close();
        if (!process.waitFor(COMMAND_SECONDS, TimeUnit.SECONDS)) {
          process.destroy();
          return "";
        }
        var answer = new String(process.getInputStream().readAllBytes(), Charset.defaultCharset());
        return process.exitValue() == 0 ? answer.strip() : "";
      } catch (IOException _) {
        return "";
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        return "";
      }
    }
  }
}
