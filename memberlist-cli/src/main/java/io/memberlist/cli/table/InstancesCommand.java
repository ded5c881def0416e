package io.memberlist.cli.table;

import io.memberlist.cli.DurationConverter;
import io.memberlist.cli.Json;
import io.memberlist.cli.Stdio;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Prints the state of all instances of an application, or the owner of a key. */
@Command(
    name = "instances",
    description = {
      "Prints the state of all instances of an application.",
      "It shows versions, waiting events, jobs, clears of caches, settings that differ, and advice."
    },
    footer = {
      "%nExamples:",
      "  memberlist instances --url http://localhost:8080",
      "  memberlist instances --url http://localhost:8080 --owner tenant-17 --json"
    },
    sortOptions = false)
public final class InstancesCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Option(
      names = "--url",
      paramLabel = "URL",
      required = true,
      description = "Queries a Spring Boot application at /actuator/memberlist.")
  private String url = "";

  @Mixin private AuthOptions auth = new AuthOptions();

  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      defaultValue = "10s",
      converter = DurationConverter.class,
      description = "Time limit for an answer; default ${DEFAULT-VALUE}.")
  private Duration timeout = Duration.ofSeconds(10);

  @Option(
      names = "--owner",
      paramLabel = "KEY",
      description = "Prints the instance that owns this key instead.")
  private @Nullable String key;

  @Option(names = "--json", description = "Prints the endpoint's answer as one JSON line.")
  private boolean json;

  private final Stdio stdio;

  /** Creates the command. */
  public InstancesCommand(Stdio stdio) {
    this.stdio = stdio;
  }

  @Override
  public Integer call() throws IOException {
    var path = key == null ? "instances" : "owners/" + asPath(key);
    stdio.println(source().section(path, this::format));
    return 0;
  }

  /**
   * Formats the response. The text is built even for {@code --json}, because building it validates
   * the response.
   */
  private String format(Map<String, @Nullable Object> answer) {
    var text = key == null ? InstancesText.of(answer) : InstancesText.owner(answer);
    var line = Json.object();
    answer.forEach(line::put);
    return json ? line.toString() : text;
  }

  private ActuatorSource source() throws IOException {
    try {
      if ("".equals(key)) {
        throw new IllegalArgumentException("--owner is empty: expected a key such as tenant-17");
      }
      SourceOptions.checkTimeout(timeout);
      return new ActuatorSource(url, auth, timeout);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
    }
  }

  /**
   * URL-encodes the key except for slashes: web servers reject encoded ones, and the endpoint
   * rejoins the path segments.
   */
  private static String asPath(String key) {
    return URLEncoder.encode(key, StandardCharsets.UTF_8).replace("+", "%20").replace("%2F", "/");
  }
}
