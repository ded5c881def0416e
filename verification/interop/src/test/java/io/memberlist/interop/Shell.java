package io.memberlist.interop;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** A reader's terminal, with our command line on the path. What it starts ends with the test. */
final class Shell implements AfterEachCallback {

  static final Duration LIMIT = Duration.ofMinutes(10);

  /** The stricter one: what works in zsh works in bash. */
  private static final String PROGRAM = Externals.ZSH.isInstalled() ? "zsh" : "bash";

  private final List<ExternalProcess> started = new ArrayList<>();
  private final Map<String, String> exported = new HashMap<>();

  Shell() {
    export(
        "PATH",
        Readme.ROOT.resolve("memberlist-cli/bin") + File.pathSeparator + System.getenv("PATH"));
  }

  void export(String name, String value) {
    exported.put(name, value);
  }

  ExternalProcess start(Path where, String script) {
    return start(where, script, Map.of());
  }

  ExternalProcess start(Path where, String script, Map<String, String> variables) {
    var environment = new HashMap<>(exported);
    environment.putAll(variables);
    var line = List.of(PROGRAM, "-ec", "cd '" + where + "'\n" + script);
    var process = new ExternalProcess("shell", line, environment);
    started.add(process);
    return process;
  }

  /** Returns the output of a script that must succeed. */
  String run(Path where, String script) {
    var process = ended(start(where, script));
    assertThat(process.exitCode()).as("%s\n%s", script, process.log()).isZero();
    return process.log();
  }

  boolean succeeds(String script) {
    return ended(start(Readme.ROOT, script)).exitCode() == 0;
  }

  static ExternalProcess ended(ExternalProcess process) {
    Await.until(() -> "the command to end:\n" + process.log(), LIMIT, () -> !process.isAlive());
    return process;
  }

  static void awaitLine(ExternalProcess process, String regex) {
    var line = Pattern.compile(regex);
    Await.until(
        () -> "\"" + line + "\" in:\n" + process.log(),
        LIMIT,
        () -> {
          assertThat(process.isAlive()).as(() -> "it still runs:\n" + process.log()).isTrue();
          return line.matcher(process.log()).find();
        });
  }

  @Override
  public void afterEach(ExtensionContext context) {
    started.forEach(ExternalProcess::close);
  }
}
