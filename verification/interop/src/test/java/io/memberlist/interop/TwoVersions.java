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
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/**
 * Processes of one Spring application. Those whose name begins with "old" run on a release without
 * channels, and the others on this version.
 */
final class TwoVersions implements AutoCloseable {

  private static final String WITHOUT_CHANNELS = "52ba3408";
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  private final Path folder;
  private final String application;
  private final Memberlist seed;
  private final List<ExternalProcess> all = new ArrayList<>();

  /** Compiles the application from the test resources into a folder. */
  TwoVersions(Path folder, String application) throws IOException {
    this.folder = folder;
    this.application = application;
    var libraries = Files.createDirectory(folder.resolve("lib"));
    try (var sample = FileSystems.newFileSystem(SampleProcess.requireJar());
        var jars = Files.list(sample.getPath("BOOT-INF/lib"))) {
      for (var jar : jars.toList()) {
        Files.copy(jar, libraries.resolve(jar.getFileName().toString()));
      }
    }
    var source = Path.of("src", "test", "resources", application + ".java").toString();
    String[] arguments = {"-proc:none", "-cp", classPath(false), "-d", folder.toString(), source};
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();
    seed = Applications.seed();
  }

  String seed() {
    return seed.localNode().addressText();
  }

  ExternalProcess start(String name, String... arguments) {
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(ExternalProcess.SHORT_LIVED_JVM);
    command.addAll(
        List.of(
            "-Xmx128m",
            "-cp",
            classPath(name.startsWith("old")),
            "example." + application,
            "--spring.application.name=orders",
            "--server.address=127.0.0.1",
            "--server.port=0",
            "--memberlist.name=" + name,
            "--memberlist.bind-addr=127.0.0.1",
            "--memberlist.bind-port=0",
            "--memberlist.join.seeds=" + seed()));
    command.addAll(List.of(arguments));
    var process = new ExternalProcess(name, command);
    all.add(process);
    return process;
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

  static List<String> lines(ExternalProcess process, String start) {
    return process.log().lines().filter(line -> line.startsWith(start)).toList();
  }

  static void awaitLines(ExternalProcess process, String start, int count) {
    Await.until(
        () -> count + " lines '" + start + "' in " + process.logFile(),
        Applications.LIMIT,
        () -> lines(process, start).size() >= count);
  }

  /** Calls an application that has printed "ready" and its port. */
  static CompletableFuture<HttpResponse<Void>> get(ExternalProcess process, String path) {
    var port = lines(process, "ready ").get(0).substring("ready ".length());
    var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/" + path));
    return HTTP.sendAsync(request.timeout(Applications.LIMIT).build(), BodyHandlers.discarding());
  }

  @Override
  public void close() {
    all.forEach(ExternalProcess::close);
    seed.shutdown();
  }
}
