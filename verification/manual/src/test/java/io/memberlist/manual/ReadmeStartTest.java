package io.memberlist.manual;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Pastes the README's example into a project, and its commands into a shell. A loopback address of
 * its own stands for {@code localhost}, and javac for Maven.
 */
@Tag("extended")
class ReadmeStartTest {

  private static final String README = Pages.read("../README.md");
  private static final JsonMapper JSON = new JsonMapper();
  private static final List<Integer> PORTS = List.of(8081, 8082, 8083);

  /** What the reader's application has besides the README's snippets. */
  private static final String APPLICATION =
      """
      package orders;

      import java.nio.file.*;
      import org.springframework.cache.annotation.*;
      import org.springframework.context.annotation.*;
      import org.springframework.web.bind.annotation.*;

      @org.springframework.boot.autoconfigure.SpringBootApplication
      @org.springframework.scheduling.annotation.EnableScheduling
      @EnableCaching
      @Import(Snippets.class)
      class Orders {
        public static void main(String[] args) {
          org.springframework.boot.SpringApplication.run(Orders.class, args);
        }

        // No instance takes the port until all have chosen their names, as in most real starts.
        @Bean
        @org.springframework.boot.autoconfigure.condition.ConditionalOnProperty("server.port")
        String together(io.memberlist.Config config) throws Exception {
          var folder = Files.createDirectories(Path.of("named"));
          Files.createTempFile(folder, "", "");
          while (folder.toFile().list().length < 3) {
            Thread.sleep(10);
          }
          return "";
        }
      }

      @RestController
      class Prices {
        @org.springframework.beans.factory.annotation.Autowired Snippets snippets;

        @GetMapping("/price/{sku}")
        @Cacheable("prices")
        public String price(@PathVariable String sku) throws Exception {
          return Files.readString(Path.of("price"));
        }

        @GetMapping("/changed/{sku}")
        public void changed(@PathVariable String sku) {
          snippets.priceChanged(sku);
        }
      }
      """;

  @TempDir private Path folder;

  private final HttpClient http = HttpClient.newHttpClient();
  private final List<Process> shells = new ArrayList<>();
  private String host = "";

  private static Stream<String> blocks(String language, String text) {
    return Pattern.compile("(?ms)^```" + language + "\\n(.*?)^```$")
        .matcher(text)
        .results()
        .map(block -> block.group(1));
  }

  private static String firstBlock(String language) {
    return blocks(language, README).findFirst().orElseThrow();
  }

  private static String commandsThatStartTheInstances() {
    return blocks("shell", README)
        .filter(block -> block.contains("java -jar"))
        .findFirst()
        .orElseThrow();
  }

  @BeforeEach
  void build() throws IOException {
    host = ReadersProject.ownLoopbackAddress();
    var classes = Files.createDirectories(folder.resolve("target/classes"));
    var snippets = SnippetsTest.beanOfTheReadme();
    var sources =
        List.of(APPLICATION, "package orders;" + SnippetsTest.source("Snippets", snippets));
    assertThat(Javac.errors(sources, classes)).isEmpty();
    var settings = blocks("yaml", README).collect(joining());
    Files.writeString(classes.resolve("application.yml"), settings.replace("localhost", host));

    var manifest = new Manifest();
    var attributes = manifest.getMainAttributes();
    attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
    attributes.put(Attributes.Name.MAIN_CLASS, "orders.Orders");
    attributes.put(
        Attributes.Name.CLASS_PATH,
        Stream.concat(Stream.of(classes), ReadersProject.dependencies().map(Path::of))
            .map(entry -> entry.toUri().toString())
            .collect(joining(" ")));
    var jar = Files.newOutputStream(folder.resolve("target/orders-0.0.1-SNAPSHOT.jar"));
    new JarOutputStream(jar, manifest).close();
  }

  @AfterEach
  void stopTheInstances() {
    for (var shell : shells) {
      shell.descendants().forEach(ProcessHandle::destroyForcibly);
      shell.onExit().join();
    }
  }

  @Test
  void threeInstancesThatStartTogetherShareEvictionsAndSeeAKillAndAStopOnce() throws Exception {
    paste(commandsThatStartTheInstances() + "wait");

    var printed = JSON.readTree(firstBlock("json"));
    var curl = Pattern.compile("`curl localhost:(\\d+)(\\S+)`").matcher(README);
    assertThat(curl.find()).isTrue();
    for (int port : PORTS) {
      soon().untilAsserted(() -> assertShows(printed, JSON.readTree(get(port, curl.group(2)))));
    }
    var members = JSON.readTree(get(Integer.parseInt(curl.group(1)), curl.group(2))).get("members");
    assertThat(members.findValuesAsString("name")).isEqualTo(printed.findValuesAsString("name"));
    for (var name : printed.findValuesAsString("name")) {
      soon().until(() -> linesStarting(name + " joined, members: ").size() == PORTS.size());
    }
    assertThat(console()).doesNotContain("is now called", " is gone: ");
    assertTheJobIsCoordinated();
    assertEvictionsAreShared();

    instance("three").destroyForcibly();
    soon().until(() -> linesStarting("three is gone: ").size() >= 2);
    var stopped = instance("two");
    stopped.destroy();
    soon().until(() -> !stopped.isAlive() && linesStarting("two is gone: ").size() >= 2);

    // Each survivor sees the kill. The stopping instance sees its own leave too.
    assertThat(linesStarting("\\w+ is gone: "))
        .containsExactly(
            "three is gone: FAILED",
            "three is gone: FAILED",
            "two is gone: LEFT",
            "two is gone: LEFT");
    ReadersProject.assertNoWarningOfMisuse(console());
    assertThat(console()).doesNotContain("WARNING: ", "VM warning", "final-field-mutation=ALL");
  }

  @Test
  void withoutNamesTheyAreRenamedAndStillShareEvictions() throws Exception {
    paste(commandsThatStartTheInstances().replaceAll("--memberlist.name=\\w+", "") + "wait");

    for (int port : PORTS) {
      soon()
          .untilAsserted(() ->
              assertShows(
                  JSON.readTree(firstBlock("json")),
                  JSON.readTree(get(port, "/actuator/memberlist"))));
    }
    assertThat(console()).contains("is now called");
    assertEvictionsAreShared();
  }

  private ProcessHandle instance(String name) {
    return shells
        .get(0)
        .descendants()
        .filter(process -> process.info().commandLine().orElse("").endsWith("=" + name))
        .findFirst()
        .orElseThrow();
  }

  private List<String> linesStarting(String pattern) {
    return console().lines().filter(line -> line.matches(pattern + ".*")).toList();
  }

  /** The job is due only at night, so this looks it up among the coordinator's jobs. */
  private void assertTheJobIsCoordinated() {
    soon()
        .untilAsserted(() -> {
          var status = JSON.readTree(get(PORTS.get(0), "/actuator/memberlist/instances"));
          assertThat(status.path("jobs").toString()).contains("sendReports");
        });
  }

  private void assertEvictionsAreShared() throws Exception {
    for (int writer : PORTS) {
      var sku = "sku-" + writer;
      Files.writeString(folder.resolve("price"), "10");
      for (int reader : PORTS) {
        assertThat(get(reader, "/price/" + sku)).isEqualTo("10");
      }
      Files.writeString(folder.resolve("price"), "12");
      get(writer, "/changed/" + sku);
      for (int reader : PORTS) {
        soon()
            .alias(writer + " evicts on " + reader)
            .until(() -> get(reader, "/price/" + sku).equals("12"));
      }
    }
  }

  /** Compares only the form of names and addresses, which may differ by machine. */
  private static void assertShows(JsonNode printed, JsonNode actual) {
    if (printed.isObject()) {
      printed
          .properties()
          .forEach(field -> assertShows(field.getValue(), actual.path(field.getKey())));
    } else if (printed.isArray()) {
      assertThat(actual).hasSameSizeAs(printed);
      actual.forEach(element -> printed.forEach(each -> assertShows(each, element)));
    } else if (printed.asString().matches("one|two|three")) {
      assertThat(actual.asString()).isNotEmpty();
    } else if (printed.asString().startsWith("192.168.")) {
      assertThat(actual.asString()).matches("[\\d.]+:\\d+");
    } else {
      assertThat(actual).isEqualTo(printed);
    }
  }

  @Test
  void theTrainingRunNeedsNoKeyButARealStartDoes() throws Exception {
    var training =
        blocks("shell", Pages.read("reference/deployment.md"))
            .flatMap(String::lines)
            .filter(command -> command.contains("spring.context.exit"))
            .findFirst()
            .orElseThrow()
            .replaceFirst(
                "-XX:ArchiveClassesAtExit=\\S+", "") // An archive cannot be made of folders.
            .replace("app/orders.jar", "target/orders-0.0.1-SNAPSHOT.jar");

    assertThat(paste(training).waitFor()).as(this::console).isZero();

    assertThat(paste(training.replaceFirst("-Dspring.context.exit=\\S+", "")).waitFor()).isOne();
    assertThat(console()).contains("the variable GOSSIP_KEY is not set");
  }

  private Process paste(String commands) throws IOException {
    var shell = new ProcessBuilder("bash", "-c", commands).directory(folder.toFile());
    var environment = ReadersProject.cleanEnvironment(shell);
    environment.merge(
        "PATH", System.getProperty("java.home") + "/bin:", (rest, java) -> java + rest);
    environment.put("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
    if (Runtime.version().feature() >= 26) {
      environment.put("JDK_JAVA_OPTIONS", "--illegal-final-field-mutation=deny");
    }
    environment.put("SERVER_ADDRESS", host);
    environment.put("MEMBERLIST_BINDADDR", host);
    var process =
        shell.redirectErrorStream(true).redirectOutput(folder.resolve("console").toFile()).start();
    shells.add(process);
    return process;
  }

  private String console() {
    try {
      return Files.readString(folder.resolve("console"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private ConditionFactory soon() {
    return await()
        .atMost(Duration.ofMinutes(2))
        .pollInterval(Duration.ofMillis(250))
        .ignoreExceptionsInstanceOf(IOException.class)
        .failFast(() -> assertThat(console()).doesNotContain("FAILED TO START", "run failed"));
  }

  private String get(int port, String path) throws IOException, InterruptedException {
    var request = HttpRequest.newBuilder(URI.create("http://" + host + ":" + port + path)).build();
    var response = http.send(request, BodyHandlers.ofString());
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return response.body();
  }
}
