package io.memberlist.spring.internal.node;

import static io.memberlist.spring.internal.node.Nodes.runner;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.memberlist.Memberlist;
import io.memberlist.internal.table.MemberTable;
import io.memberlist.spring.internal.node.lifecycle.JoiningLifecycle;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class WarmUpTest {

  /** Sizes the JVM's common pool in a bean that is created after the warm-up has ended. */
  static final class Program {

    public static void main(String[] arguments) {
      runner()
          .withPropertyValues("memberlist.auto-startup=false")
          .withUserConfiguration(Tuning.class)
          .run(context -> System.out.println("pool of " + ForkJoinPool.getCommonPoolParallelism()));
    }
  }

  static final class Tuning {

    Tuning() throws InterruptedException {
      awaitWarmUps();
      System.setProperty("java.util.concurrent.ForkJoinPool.common.parallelism", "123");
    }
  }

  @Test
  @Tag("long")
  void aBeanCanStillSetWhatTheJdkReadsAtFirstUse() throws Exception {
    var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    var program = new ProcessBuilder(java, Program.class.getName()).redirectErrorStream(true);
    program.environment().put("CLASSPATH", System.getProperty("java.class.path"));

    try (var output = program.start().getInputStream()) {
      assertThat(output).asString(ISO_8859_1).contains("pool of 123");
    }
  }

  @Test
  void loadsTheNodesPartsAndTheStartersBeansButNoneOfTheApplications() throws Exception {
    var application =
        runner()
            .withPropertyValues("memberlist.auto-startup=false")
            .withBean("memberlistText", String.class, () -> "");

    assertThat(typesLoadedBy(application))
        .contains(Memberlist.class, JoiningLifecycle.class, MemberTable.class)
        .doesNotContain(String.class);
  }

  /** Returns the types that the warm-up reports at its end. */
  private static List<Object> typesLoadedBy(ApplicationContextRunner application) throws Exception {
    awaitWarmUps(); // those of earlier tests
    var logger = (Logger) LoggerFactory.getLogger(WarmUp.class);
    var lines = new ListAppender<ILoggingEvent>();
    lines.start();
    logger.addAppender(lines);
    logger.setLevel(Level.TRACE);
    try {
      application.run(context -> assertThat(context).hasNotFailed());
      awaitWarmUps();
    } finally {
      logger.setLevel(null);
      logger.detachAppender(lines);
    }
    assertThat(lines.list).singleElement().returns(null, ILoggingEvent::getThrowableProxy);
    var types = new ArrayList<Object>();
    for (var argument : lines.list.get(0).getArgumentArray()) {
      types.addAll((Collection<?>) argument);
    }
    return types;
  }

  private static void awaitWarmUps() throws InterruptedException {
    for (var thread : Thread.getAllStackTraces().keySet()) {
      if (thread.getName().equals("memberlist-warm-up")) {
        thread.join();
      }
    }
  }
}
