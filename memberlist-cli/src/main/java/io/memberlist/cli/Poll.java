package io.memberlist.cli;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;
import org.jspecify.annotations.Nullable;

/** Asks POSIX's {@code poll} about standard output, for which Java has no class of its own. */
final class Poll {

  enum State {
    OPEN,
    READER_GONE,
    /** The parent has closed standard output, which is no failure. */
    CLOSED,
    /** The system has no {@code poll}, as Windows, or the JVM was not started from the jar. */
    UNKNOWN
  }

  private static final int STDOUT = 1;
  private static final short POLLOUT = 0x04;
  private static final int POLLERR = 0x08;
  private static final int POLLHUP = 0x10;
  private static final int POLLNVAL = 0x20;

  private static final @Nullable MethodHandle POLL = link();

  private Poll() {}

  @SuppressWarnings("restricted") // The jar's manifest allows it.
  private static @Nullable MethodHandle link() {
    if (!Poll.class.getModule().isNativeAccessEnabled()) {
      return null;
    }
    var linker = Linker.nativeLinker();
    var signature = FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT);
    return linker
        .defaultLookup()
        .find("poll")
        .map(address -> linker.downcallHandle(address, signature))
        .orElse(null);
  }

  static State standardOutput() {
    if (POLL == null) {
      return State.UNKNOWN;
    }
    try (var arena = Arena.ofConfined()) {
      // A struct pollfd. It asks for POLLOUT, because macOS otherwise reports nothing. The call
      // could not wait for the reader to exit anyway: a pipe is nearly always writable.
      var request = arena.allocate(JAVA_INT, 2);
      request.set(JAVA_INT, 0, STDOUT);
      request.set(JAVA_SHORT, 4, POLLOUT);
      var _ = (int) POLL.invokeExact(request, 1L, 0);
      int events = request.get(JAVA_SHORT, 6);
      if ((events & (POLLERR | POLLHUP)) != 0) {
        return State.READER_GONE;
      }
      return (events & POLLNVAL) != 0 ? State.CLOSED : State.OPEN;
    } catch (Throwable e) {
      throw new IllegalStateException("could not poll standard output", e);
    }
  }
}
