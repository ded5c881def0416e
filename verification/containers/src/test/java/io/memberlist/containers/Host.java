package io.memberlist.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.springframework.util.FileSystemUtils;

/**
 * A machine with a container engine, made of namespaces by {@code host.sh}. Nothing leaves it, so
 * the tests reach it only through commands. Its files and logs are in {@code target/hosts}.
 */
final class Host implements AutoCloseable {

  static final String ADDRESS = "10.99.0.1";
  static final String CLASS_PATH = System.getProperty("java.class.path");

  private static final Duration LIMIT = Duration.ofMinutes(10);
  private static final Path TOOLS = Manual.ROOT.resolve("target/container-tools");
  private static final Path SCRIPTS = Path.of("src/test/scripts").toAbsolutePath();
  private static final Path HOSTS = Path.of("target/hosts").toAbsolutePath();

  private final Path folder;
  private final Process process;
  private final long init;

  /** Starts the engine of that name, and returns when it has the images. */
  Host(String engine) throws IOException {
    assumeTrue(
        System.getProperty("externals", "").equals("required") && Files.isDirectory(TOOLS),
        "These tests need root and several programs. Run: .ci/long containers");
    folder = HOSTS.resolve(engine);
    FileSystemUtils.deleteRecursively(folder);
    Files.createDirectories(folder);
    buildImages();
    var log = folder.resolve("host.log");
    process = start(List.of("bash", SCRIPTS.resolve("host.sh").toString(), engine + ".sh"), log);
    try {
      await("the host").until(() -> read(log).contains("The host ") || !process.isAlive());
      assertThat(read(log)).as("the host, whose logs are in %s", folder).contains("is ready");
      var unshare = process.children().findFirst().orElseThrow();
      init = unshare.children().findFirst().orElseThrow().pid();
    } catch (RuntimeException | AssertionError e) {
      close();
      throw e;
    }
  }

  private void buildImages() {
    var command = new ArrayList<>(List.of("bash", SCRIPTS.resolve("images.sh").toString()));
    Stream.of(CLASS_PATH.split(File.pathSeparator))
        .filter(entry -> !entry.matches(".*/[^/]*(docker|testcontainers|junit|assertj)[^/]*\\.jar"))
        .forEach(command::add);
    var result = execute(command);
    assertThat(result.succeeded()).as(result.output()).isTrue();
  }

  /** Waits long enough for anything that is going to happen, also on a busy machine. */
  static ConditionFactory await(String what) {
    return Awaitility.await(what).atMost(LIMIT).pollInterval(Duration.ofMillis(500));
  }

  /** Returns the folder in which commands run. */
  Path folder() {
    return folder;
  }

  void write(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    Files.writeString(folder.resolve(name), text);
  }

  /** Returns the output of a script that must succeed. */
  String run(String script) {
    var result = execute(inside(script));
    assertThat(result.succeeded()).as("%s%n%s", script, result.output()).isTrue();
    return result.output();
  }

  /** Returns the output of a script, if it succeeds. */
  Optional<String> attempt(String script) {
    return Optional.of(execute(inside(script))).filter(Result::succeeded).map(Result::output);
  }

  private List<String> inside(String script) {
    var namespaces = "nsenter --net --mount --uts --ipc --pid --wd --target " + init;
    return Stream.concat(Stream.of(namespaces.split(" ")), Stream.of("bash", "-ec", script))
        .toList();
  }

  private record Result(boolean succeeded, String output) {}

  private Result execute(List<String> command) {
    try {
      var log = Files.createTempFile(folder, "command", ".log");
      var child = start(command, log);
      boolean succeeded = exitValue(child) == 0;
      var output = read(log).strip();
      Files.delete(log);
      return new Result(succeeded, output);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static int exitValue(Process process) throws IOException {
    process.getOutputStream().close();
    return process.onExit().orTimeout(LIMIT.toSeconds(), TimeUnit.SECONDS).join().exitValue();
  }

  /** None of the caller's variables get through, for they could name a proxy or another engine. */
  private Process start(List<String> command, Path log) throws IOException {
    var builder = new ProcessBuilder(command).directory(folder.toFile());
    builder.environment().clear();
    builder
        .environment()
        .putAll(
            Map.of(
                "PATH",
                    tools("bin", "conda/bin", "debian/usr/bin", "debian/usr/sbin")
                        + ":/usr/sbin:/usr/bin:/sbin:/bin",
                "LD_LIBRARY_PATH", tools("lib"),
                "XTABLES_LIBDIR", tools("lib/xtables"),
                "CNI_PATH", tools("conda/lib/cni"),
                "JAVA_HOME", System.getProperty("java.home"),
                "HOME", folder.toString(),
                "ADDRESS", ADDRESS,
                "GOSSIP_KEY", Base64.getEncoder().encodeToString(new byte[32])));
    return builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
  }

  private static String tools(String... folders) {
    return Stream.of(folders).map(each -> TOOLS + "/" + each).collect(Collectors.joining(":"));
  }

  static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() throws IOException {
    assertThat(exitValue(process)).as("the end of the host in %s", folder).isZero();
  }
}
