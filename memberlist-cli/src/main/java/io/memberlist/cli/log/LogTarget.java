package io.memberlist.cli.log;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The destination of log lines: standard error, unless a command changes it. */
public final class LogTarget {

  private static volatile @Nullable Consumer<String> target = System.err::println;

  private LogTarget() {}

  /** Sends all further log lines to the consumer. */
  public static void set(Consumer<String> lines) {
    target = lines;
  }

  /** Disables logging, so that lines are not even formatted. */
  public static void none() {
    target = null;
  }

  static boolean wanted() {
    return target != null;
  }

  static void line(String line) {
    var lines = target;
    if (lines != null) {
      lines.accept(line);
    }
  }
}
