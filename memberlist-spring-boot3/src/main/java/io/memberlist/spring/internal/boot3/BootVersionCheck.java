package io.memberlist.spring.internal.boot3;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.context.ApplicationListener;

/**
 * Ends the start on a Spring Boot before 3.5 with a sentence, before the starter runs into a class
 * that is missing there. It uses only types that have not changed since Spring Boot 2.
 */
public final class BootVersionCheck
    implements ApplicationListener<ApplicationEnvironmentPreparedEvent>, FailureAnalyzer {

  private static final Pattern TOO_OLD = Pattern.compile("[12]\\.|3\\.[0-4]\\.");

  /** Runs after Spring Boot has set up logging, as a listener without an order does. */
  @Override
  public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
    var version = SpringBootVersion.getVersion();
    if (version != null && TOO_OLD.matcher(version).lookingAt()) {
      throw new TooOld(version);
    }
  }

  @Override
  public @Nullable FailureAnalysis analyze(Throwable failure) {
    return failure instanceof TooOld
        ? new FailureAnalysis(
            failure.getMessage(),
            "Upgrade Spring Boot, or use memberlist-core without the starter.",
            failure)
        : null;
  }

  private static final class TooOld extends IllegalStateException {

    private static final long serialVersionUID = 1L;

    TooOld(String version) {
      super(
          "memberlist-spring-boot-starter needs Spring Boot 3.5 or newer, but this application has "
              + version
              + ".");
    }
  }
}
