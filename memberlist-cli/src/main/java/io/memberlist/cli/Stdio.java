package io.memberlist.cli;

import java.io.BufferedOutputStream;
import java.io.Console;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.function.BooleanSupplier;

/**
 * A command's streams, clock and terminal settings, which tests can replace.
 *
 * @param in standard input
 * @param out results in UTF-8; writers must flush each line
 * @param err messages for the user
 * @param clock the source of event timestamps
 * @param atTerminal whether standard input and output are both a terminal; lazy, because the check
 *     is slow
 * @param noColour whether {@code NO_COLOR} disables colours
 */
public record Stdio(
    InputStream in,
    PrintStream out,
    PrintStream err,
    Clock clock,
    BooleanSupplier atTerminal,
    boolean noColour) {

  /** Returns the streams and settings of this process. */
  public static Stdio system() {
    var unwanted = System.getenv("NO_COLOR");
    return new Stdio(
        new FileInputStream(FileDescriptor.in),
        printer(StandardOutput.OF_PROCESS),
        printer(new FileOutputStream(FileDescriptor.err)),
        Clock.systemUTC(),
        () -> System.console() instanceof Console console && console.isTerminal(),
        unwanted != null && !unwanted.isEmpty());
  }

  /** Returns a UTF-8 stream regardless of the locale, because programs parse the output. */
  private static PrintStream printer(OutputStream target) {
    return new PrintStream(new BufferedOutputStream(target), false, StandardCharsets.UTF_8);
  }

  /** Returns whether standard input and output are both a terminal. */
  public boolean terminal() {
    return atTerminal.getAsBoolean();
  }

  /** Returns whether the output may be coloured. */
  public boolean colour() {
    return !noColour && terminal();
  }

  /** Writes a line to the output and flushes it; lines of several threads do not mix. */
  public void println(Object line) {
    synchronized (out) {
      out.println(line);
      out.flush();
    }
  }

  /** Writes a message for the user to standard error, and flushes it. */
  public void complain(String sentence) {
    synchronized (err) {
      err.println(sentence);
      err.flush();
    }
  }

  /** Returns a copy that writes its output to another stream. */
  public Stdio withOut(PrintStream other) {
    return new Stdio(in, other, err, clock, atTerminal, noColour);
  }

  static PrintWriter writer(PrintStream stream) {
    return new PrintWriter(new OutputStreamWriter(stream, StandardCharsets.UTF_8), true);
  }
}
