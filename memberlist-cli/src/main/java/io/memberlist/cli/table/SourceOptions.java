package io.memberlist.cli.table;

import io.memberlist.cli.AccessOptions;
import io.memberlist.cli.DurationConverter;
import io.memberlist.internal.net.SystemResolver;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Options that select the node or application to query. */
final class SourceOptions {

  private static final String RESOLVER_FILE = "/etc/resolv.conf";

  @Option(
      names = "--join",
      paramLabel = "HOST:PORT",
      description =
          "Queries a member without joining; default port 7946. Uses the first address of the host"
              + " that answers. srv+NAME looks up an SRV record.")
  private @Nullable String join;

  @Option(
      names = "--url",
      paramLabel = "URL",
      description = "Queries a Spring Boot application at /actuator/memberlist.")
  private @Nullable String url;

  @Mixin private AuthOptions auth = new AuthOptions();

  @Mixin private AccessOptions access = new AccessOptions();

  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      defaultValue = "10s",
      converter = DurationConverter.class,
      description = "Time limit for an answer; default ${DEFAULT-VALUE}.")
  private Duration timeout = Duration.ofSeconds(10);

  /** Returns the selected source, and reports invalid options as a usage error. */
  Source source(CommandSpec command) throws IOException {
    try {
      return source();
    } catch (IllegalArgumentException e) {
      throw new ParameterException(command.commandLine(), String.valueOf(e.getMessage()), e);
    }
  }

  static void checkTimeout(Duration timeout) {
    if (timeout.toMillis() < 1) {
      throw new IllegalArgumentException("--timeout is too short: expected a value such as 10s");
    }
  }

  private Source source() throws IOException {
    checkTimeout(timeout);
    if (url != null && join == null) {
      return new ActuatorSource(url, auth, timeout);
    }
    if (url == null && auth.given()) {
      throw new IllegalArgumentException("--user, --token, --header and --cacert need --url");
    }
    if (join != null && url == null) {
      return new ExchangeSource(join, access, timeout, new SystemResolver(RESOLVER_FILE));
    }
    throw new IllegalArgumentException(
        "give either --join HOST:PORT of a member or --url URL of an application");
  }

  /** Returns the queried address for display. */
  String text() {
    return url != null ? ActuatorSource.shown(url) : String.valueOf(join);
  }
}
