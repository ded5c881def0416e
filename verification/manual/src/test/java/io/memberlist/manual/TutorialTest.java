package io.memberlist.manual;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows {@code docs/tutorial.md} block by block, with real processes, and waits for each output
 * that it shows. A loopback address of its own stands for {@code localhost}, and javac for Maven.
 */
@Tag("extended")
@Tag("sockets")
class TutorialTest {

  private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w+)\\n(.*?)^```$");
  private static final Pattern JAVA =
      Pattern.compile("java -jar \\S+ --server.port=(\\d+)(?: > (\\S+) &)?");
  private static final Pattern CURL = Pattern.compile("curl (?:-X (\\w+) )?localhost:(\\d+)(\\S+)");
  private static final Pattern GREP = Pattern.compile("grep (-[lh] )?(?:'(.+)'|(\\w+)) (.+)");

  @TempDir private Path folder;

  private final HttpClient http = HttpClient.newHttpClient();
  private final Map<String, String> environment = new HashMap<>();
  private final Map<String, Path> logsByPort = new HashMap<>();
  private final List<Process> background = new ArrayList<>();
  private final List<Process> foreground = new ArrayList<>();
  private String host = "";
  private String source = "";

  @Test
  void everyStepHasTheOutputThatItShows() throws Exception {
    host = ReadersProject.ownLoopbackAddress();
    var classes = Files.createDirectories(folder.resolve("target/classes"));
    var output = new ArrayList<Callable<String>>();
    int checked = 0;
    for (var block : BLOCK.matcher(Pages.read("tutorial.md")).results().toList()) {
      var text = block.group(2);
      switch (block.group(1)) {
        case "java" -> edit(text);
        case "yaml" ->
            Files.writeString(classes.resolve("application.yml"), text.replace("localhost", host));
        case "shell" -> {
          for (var command : text.lines().toList()) {
            output.add(run(command, classes));
          }
        }
        default -> {
          awaitOutput(output, text);
          output.clear();
          stop(foreground);
          checked++;
        }
      }
    }

    assertThat(checked).isGreaterThan(5);
    for (var log : logsByPort.values()) {
      ReadersProject.assertNoWarningOfMisuse(Files.readString(log));
    }
  }

  @AfterEach
  void stopTheInstances() {
    stop(foreground);
    stop(background);
  }

  private static void stop(List<Process> processes) {
    processes.forEach(process -> process.destroyForcibly().onExit().join());
  }

  /** A later block adds its imports, and replaces the last class. */
  private void edit(String text) {
    var start = "@Component";
    source =
        source.isEmpty()
            ? text
            : text.substring(0, text.indexOf(start))
                + source.substring(0, source.lastIndexOf(start))
                + text.substring(text.indexOf(start));
  }

  /** Runs a command, and returns what reads its output, again at each call. */
  private Callable<String> run(String command, Path classes) throws Exception {
    var java = JAVA.matcher(command);
    var curl = CURL.matcher(command);
    var grep = GREP.matcher(command);
    if (java.matches()) {
      boolean detached = java.group(2) != null;
      var log = folder.resolve(detached ? java.group(2) : "console");
      logsByPort.put(java.group(1), log);
      (detached ? background : foreground).add(start(classes, log));
      return () -> detached ? "" : Files.readString(log);
    } else if (curl.matches() && curl.group(1) == null) {
      return () -> send("GET", curl.group(2), curl.group(3));
    } else if (curl.matches()) {
      send(curl.group(1), curl.group(2), curl.group(3));
    } else if (grep.matches()) {
      var word = grep.group(2) != null ? grep.group(2) : grep.group(3);
      return () -> grep(word, "-l ".equals(grep.group(1)), grep.group(4).split(" ", -1));
    } else if (command.equals("./mvnw package")) {
      assertThat(Javac.errors(List.of("package orders;\n" + source), classes)).isEmpty();
    } else if (command.equals("export GOSSIP_KEY=$(openssl rand -base64 32)")) {
      environment.put("GOSSIP_KEY", "MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3ODlhYmNkZWY=");
    } else {
      assertThat(command).isEqualTo("kill -9 %1");
      stop(background.subList(0, 1));
    }
    return () -> "";
  }

  private Process start(Path classes, Path log) throws IOException {
    boolean withStarter = source.contains("io.memberlist");
    var path =
        ReadersProject.dependencies()
            .filter(entry -> withStarter || !entry.matches(".*memberlist-[\\w-]+.target.*"))
            .collect(joining(File.pathSeparator));
    var process =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            classes + File.pathSeparator + path,
            "orders.OrdersApplication",
            "--server.address=" + host,
            "--server.port=0",
            "--memberlist.bind-addr=" + host);
    ReadersProject.cleanEnvironment(process).putAll(environment);
    return process
        .directory(folder.toFile())
        .redirectErrorStream(true)
        .redirectOutput(log.toFile())
        .start();
  }

  private String send(String method, String printedPort, String path) throws Exception {
    var port =
        Pattern.compile("Tomcat started on port (\\d+)")
            .matcher(Files.readString(logsByPort.get(printedPort)));
    assertThat(port.find()).as("the instance on %s has started", printedPort).isTrue();
    var request =
        HttpRequest.newBuilder(URI.create("http://" + host + ":" + port.group(1) + path))
            .method(method, BodyPublishers.noBody());
    var response = http.send(request.build(), BodyHandlers.ofString());
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return response.body();
  }

  private String grep(String word, boolean names, String... files) throws IOException {
    var found = new StringBuilder();
    for (var file : files) {
      Files.readString(folder.resolve(file))
          .lines()
          .filter(line -> line.contains(word))
          .map(line -> names ? file : line)
          .limit(names ? 1 : Long.MAX_VALUE)
          .forEach(line -> found.append(line).append('\n'));
    }
    return found.toString();
  }

  /** An output without an ellipsis must be complete; any other may have further lines. */
  private static void awaitOutput(List<Callable<String>> commands, String expected) {
    var pattern =
        Arrays.stream(expected.strip().split(" ?… ?|\n", -1))
            .filter(part -> !part.isEmpty())
            .map(Pattern::quote)
            .collect(joining(".*?", "(?s)", ""));
    await()
        .atMost(Duration.ofMinutes(2))
        .pollInterval(Duration.ofMillis(250))
        .untilAsserted(() -> {
          var actual = new StringBuilder();
          for (var command : commands) {
            actual.append(command.call());
          }
          if (expected.contains("…")) {
            assertThat(actual).containsPattern(pattern);
          } else {
            assertThat(actual.toString()).isEqualTo(expected);
          }
        });
  }
}
