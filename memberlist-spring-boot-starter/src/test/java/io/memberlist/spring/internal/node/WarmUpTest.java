package io.memberlist.spring.internal.node;

import static io.memberlist.spring.internal.node.Nodes.runner;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.memberlist.Memberlist;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class WarmUpTest {

  @Test
  void loadsTheStartersBeansButNoneOfTheApplications() throws Exception {
    var application =
        runner()
            .withPropertyValues("memberlist.auto-startup=false")
            .withBean("memberlistText", String.class, () -> "");

    assertThat(typesLoadedBy(application))
        .contains(Memberlist.class, JoiningLifecycle.class)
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
    return List.copyOf((List<?>) lines.list.get(0).getArgumentArray()[0]);
  }

  private static void awaitWarmUps() throws InterruptedException {
    for (var thread : Thread.getAllStackTraces().keySet()) {
      if (thread.getName().equals("memberlist-warm-up")) {
        thread.join();
      }
    }
  }
}
