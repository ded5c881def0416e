package io.memberlist.interop;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;
import javax.tools.ToolProvider;

/**
 * Our command line as it was in a released version: its sources come out of the history of this
 * repository, and are compiled once per test run against the libraries of today.
 */
final class ReleasedVersion {

  private static final Path VERSIONS = Path.of("src", "test", "resources", "released-versions");
  private static final Path TARGET = Path.of("target", "released").toAbsolutePath();

  /** Sources and resources; of the other modules only what the command line uses is compiled. */
  private static final Pattern MAIN =
      Pattern.compile("memberlist-(core|simulator|research|cli)/src/main/(java|resources)/(.+)");

  private static final Map<String, String> COMPILED = new ConcurrentHashMap<>();

  private ReleasedVersion() {}

  /** Tags or commits, one a line. */
  static Stream<String> all() throws IOException {
    return Files.readAllLines(VERSIONS).stream().filter(line -> !line.startsWith("#"));
  }

  /** How to start it; skips the test where the history is not there. */
  static List<String> commandLine(String version) {
    Externals.GIT.require();
    var found = ExternalProcess.run(List.of("git", "cat-file", "-e", version + "^{commit}"));
    assumeTrue(
        found.exitCode() == 0,
        () ->
            "This test needs the sources of the released version "
                + version
                + ": run it in a git clone with the whole history. "
                + found.output());
    return Programs.onJava(COMPILED.computeIfAbsent(version, ReleasedVersion::compile));
  }

  /** Returns the class path. */
  private static String compile(String version) {
    var folder = TARGET.resolve(version);
    var classes = folder.resolve("classes");
    var libraries =
        Stream.of(Programs.ourClassPath().split(File.pathSeparator))
            .filter(entry -> !entry.contains("memberlist-"))
            .collect(joining(File.pathSeparator));
    try {
      Files.createDirectories(classes);
      var sources = unpack(version, folder, classes);
      var options =
          List.of(
              "-d",
              classes.toString(),
              "-cp",
              libraries,
              "-sourcepath",
              folder.resolve("java").toString(),
              "-proc:none",
              "-nowarn");
      var compiler = ToolProvider.getSystemJavaCompiler();
      try (var files = compiler.getStandardFileManager(null, null, null)) {
        var units = files.getJavaFileObjectsFromPaths(sources);
        if (!compiler.getTask(null, files, null, options, null, units).call()) {
          throw new IllegalStateException("the released version " + version + " does not compile");
        }
      }
      return classes + File.pathSeparator + libraries;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Puts the resources among the classes; returns the sources of the command line. */
  private static List<Path> unpack(String version, Path folder, Path classes) throws IOException {
    var archive = folder.resolve("sources.zip");
    var root = ExternalProcess.run(List.of("git", "rev-parse", "--show-toplevel")).output().strip();
    var result =
        ExternalProcess.run(
            List.of(
                "git", "-C", root, "archive", "--format=zip", "-o", archive.toString(), version));
    if (result.exitCode() != 0) {
      throw new IllegalStateException("git archive failed: " + result.output());
    }
    var sources = new ArrayList<Path>();
    try (var zip = new ZipInputStream(Files.newInputStream(archive))) {
      for (var entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        var main = MAIN.matcher(entry.getName());
        if (!entry.isDirectory() && main.matches()) {
          boolean java = main.group(2).equals("java");
          var file = (java ? folder.resolve("java") : classes).resolve(main.group(3));
          Files.createDirectories(file.getParent());
          Files.copy(zip, file, StandardCopyOption.REPLACE_EXISTING);
          if (java && main.group(1).equals("cli")) {
            sources.add(file);
          }
        }
      }
    }
    return sources;
  }
}
