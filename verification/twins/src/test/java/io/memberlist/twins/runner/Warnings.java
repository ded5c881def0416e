package io.memberlist.twins.runner;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;
import org.springframework.boot.logging.LoggingSystem;

/** Takes over the JVM's logging, and passes on each line above INFO. */
final class Warnings extends AppenderBase<ILoggingEvent> {

  private final Consumer<String> lines;

  private Warnings(Consumer<String> lines) {
    this.lines = lines;
  }

  static void sendTo(Consumer<String> lines) {
    // Spring Boot would reset the logging at each start.
    System.setProperty(LoggingSystem.SYSTEM_PROPERTY, LoggingSystem.NONE);
    SLF4JBridgeHandler.removeHandlersForRootLogger();
    SLF4JBridgeHandler.install();
    var root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    var appender = new Warnings(lines);
    appender.start();
    root.detachAndStopAllAppenders();
    root.setLevel(Level.WARN);
    root.addAppender(appender);
  }

  @Override
  protected void append(ILoggingEvent event) {
    var thrown = event.getThrowableProxy();
    var cause =
        thrown == null ? "" : " (" + thrown.getClassName() + ": " + thrown.getMessage() + ")";
    lines.accept(
        (event.getLevel() + " " + event.getFormattedMessage() + cause).replaceAll("\\R", " "));
  }
}
