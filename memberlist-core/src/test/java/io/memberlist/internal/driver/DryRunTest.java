package io.memberlist.internal.driver;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.memberlist.Memberlist;
import io.memberlist.internal.codec.PacketEncoder;
import io.memberlist.internal.core.Protocol;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class DryRunTest {

  /** Loads the library once more, and records the classes that it asks for. */
  private static final class FreshLibrary extends URLClassLoader {
    final List<String> requested = new ArrayList<>();

    FreshLibrary() {
      super(new URL[] {DryRun.class.getProtectionDomain().getCodeSource().getLocation()}, null);
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      requested.add(name);
      return name.startsWith("io.memberlist.")
          ? super.loadClass(name, resolve)
          : Class.forName(name);
    }
  }

  @Test
  void loadsTheProtocolButNoCipherAndNoBuffersOfMsgpack() throws Exception {
    try (var library = new FreshLibrary()) {
      library.loadClass(DryRun.class.getName()).getMethod("run").invoke(null);

      assertThat(library.requested)
          .contains(Protocol.class.getName(), PacketEncoder.class.getName())
          .doesNotContain("javax.crypto.Cipher")
          .noneMatch(name -> name.startsWith("org.msgpack."));
    }
  }

  @Test
  void startsNoThreadAndLogsNothing() {
    var logger = (Logger) LoggerFactory.getLogger("io.memberlist");
    var level = logger.getLevel();
    var lines = new ListAppender<ILoggingEvent>();
    lines.start();
    logger.addAppender(lines);
    logger.setLevel(Level.TRACE);
    try {
      assertThat(DryRun.run().status()).isEqualTo(Memberlist.Status.STOPPED);
    } finally {
      logger.setLevel(level);
      logger.detachAppender(lines);
    }

    assertThat(lines.list)
        .noneMatch(line -> line.getThreadName().equals(Thread.currentThread().getName()));
    assertThat(Thread.getAllStackTraces().keySet())
        .noneMatch(thread -> thread.getName().startsWith("memberlist-dry-run"));
  }
}
