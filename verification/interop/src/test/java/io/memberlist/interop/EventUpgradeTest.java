package io.memberlist.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Memberlist;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Cluster events between real applications, half way through an upgrade. */
@Tag("extended")
class EventUpgradeTest {

  private static final String WITHOUT_CHANNELS = "52ba3408";
  private static final List<String> NAMES = List.of("old-1", "old-2", "new-1", "new-2");
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  private final Memberlist seed = Applications.seed();
  private final List<ExternalProcess> all = new ArrayList<>();

  @TempDir private Path folder;

  @BeforeEach
  void compileTheApplication() throws IOException {
    var libraries = Files.createDirectory(folder.resolve("lib"));
    try (var sample = FileSystems.newFileSystem(SampleProcess.requireJar());
        var jars = Files.list(sample.getPath("BOOT-INF/lib"))) {
      for (var jar : jars.toList()) {
        Files.copy(jar, libraries.resolve(jar.getFileName().toString()));
      }
    }
    var source = Path.of("src", "test", "resources", "EventApplication.java").toString();
    String[] arguments = {"-proc:none", "-cp", classPath(false), "-d", folder.toString(), source};
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();
  }

  @AfterEach
  void end() {
    all.forEach(ExternalProcess::close);
    seed.shutdown();
  }

  @Test
  void oldAndNewHearEachOtherOnceUntilTheLastRequestOfAGracefulStop() {
    NAMES.forEach(name -> all.add(start(name)));
    for (var each : all) {
      awaitLines(each, "ready ", 1);
      NAMES.stream()
          .filter(name -> all.get(NAMES.indexOf(name)) != each)
          .forEach(name -> awaitLines(each, "joined " + name, 1));
    }
    var stopping = all.get(2);

    get(all.get(0), "publish?text=old&count=20").join();
    get(stopping, "publish-to-application").join();
    get(stopping, "publish?text=new&count=1000").join();
    all.forEach(each -> awaitLines(each, "heard new", 1000));
    all.forEach(each -> awaitLines(each, "heard old", 20));
    var request = get(stopping, "publish-after-leave?count=100");
    awaitLines(stopping, "waiting for the leave", 1);
    stopping.terminate();
    assertThat(request.join().statusCode()).isEqualTo(200);
    all.forEach(each -> awaitLines(each, "heard draining", 100));

    var fromNew = Stream.concat(notes("new", 1000), notes("draining", 100)).toList();
    for (var old : all.subList(0, 2)) {
      assertThat(lines(old, "heard "))
          .containsExactlyInAnyOrderElementsOf(
              Stream.concat(notes("old", 20), fromNew.stream()).toList());
    }
    for (var current : all.subList(2, 4)) {
      assertThat(lines(current, "heard old"))
          .containsExactlyInAnyOrderElementsOf(notes("old", 20).toList());
      assertThat(lines(current, "heard ").stream().filter(line -> !line.startsWith("heard old")))
          .isEqualTo(Stream.concat(Stream.of("heard target"), fromNew.stream()).toList());
    }
    assertThat(stopping.log()).contains("Member old-1 did not get cluster event 'note'");
  }

  private static Stream<String> notes(String text, int count) {
    return IntStream.range(0, count).mapToObj(i -> "heard " + text + " " + i);
  }

  private ExternalProcess start(String name) {
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(ExternalProcess.SHORT_LIVED_JVM);
    command.addAll(
        List.of(
            "-Xmx128m",
            "-cp",
            classPath(name.startsWith("old")),
            "example.EventApplication",
            "--spring.application.name=orders",
            "--server.address=127.0.0.1",
            "--server.port=0",
            "--memberlist.name=" + name,
            "--memberlist.bind-addr=127.0.0.1",
            "--memberlist.bind-port=0",
            "--memberlist.join.seeds=" + seed.localNode().addressText()));
    return new ExternalProcess(name, command);
  }

  /** The application and the sample's libraries, for an old one with the released jars. */
  private String classPath(boolean old) {
    var files = new ArrayList<>(List.of(folder.resolve("lib").toFile().listFiles()));
    if (old) {
      files.removeIf(jar -> jar.getName().startsWith("memberlist-"));
      Stream.of(ReleasedVersion.jars(WITHOUT_CHANNELS).toFile().listFiles())
          .filter(jar -> jar.getName().matches("memberlist-(core|spring-boot-(starter|ui))-\\d.*"))
          .forEach(files::add);
    }
    files.add(folder.toFile());
    return files.stream().map(File::getPath).collect(Collectors.joining(File.pathSeparator));
  }

  private static CompletableFuture<HttpResponse<Void>> get(ExternalProcess process, String path) {
    var port = lines(process, "ready ").get(0).substring("ready ".length());
    var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/" + path));
    return HTTP.sendAsync(request.timeout(Applications.LIMIT).build(), BodyHandlers.discarding());
  }

  private static List<String> lines(ExternalProcess process, String start) {
    return process.log().lines().filter(line -> line.startsWith(start)).toList();
  }

  private static void awaitLines(ExternalProcess process, String start, int count) {
    Await.until(
        () -> count + " lines '" + start + "' in " + process.logFile(),
        Applications.LIMIT,
        () -> lines(process, start).size() >= count);
  }
}
