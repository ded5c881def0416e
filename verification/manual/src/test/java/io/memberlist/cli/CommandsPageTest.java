package io.memberlist.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.memberlist.manual.Pages;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * {@code docs/cli.md} shows what {@code --help} prints, and all pages call commands that exist.
 * {@code -Ddocs=write} writes the page anew.
 */
class CommandsPageTest {

  private static final Path ROOT = Pages.ROOT;
  private static final Path PAGE = ROOT.resolve("docs/cli.md");
  private static final String BEGIN = "<!-- help: begin -->\n";
  private static final String END = "<!-- help: end -->";
  private static final Pattern OPTION =
      Pattern.compile("(?m)^(?:  -\\w, | {6})(--[\\w-]+).*\n(?: {7}.*\n)*");
  private static final Pattern CALL =
      Pattern.compile(
          "(?:^java -jar memberlist-cli/target/memberlist-cli\\.jar |(?:^|`|\\| )memberlist )"
              + "([a-z][^|`\\[#]*)");

  @Test
  void thePageShowsTheHelpOfEveryCommand() throws IOException {
    var page = Pages.read(PAGE);
    int begin = page.indexOf(BEGIN) + BEGIN.length();
    int end = page.indexOf(END);

    if ("write".equals(System.getProperty("docs"))) {
      Files.writeString(PAGE, page.substring(0, begin) + help() + page.substring(end));
    } else {
      assertThat(page.substring(begin, end))
          .as("run this test with -Ddocs=write")
          .isEqualTo(help());
    }
  }

  /** An option that several commands share is described under the first, and named after that. */
  private static String help() {
    var text = new StringBuilder();
    var described = new HashMap<String, String>();
    for (var name : Commands.NAMES) {
      var help = helpOf(name).replaceAll(" *\\R", "\n");
      var shared = new TreeMap<String, List<String>>();
      for (var option : OPTION.matcher(help).results().toList()) {
        // Where the lines wrap depends on the command.
        var first = described.putIfAbsent(option.group().replaceAll("\\s", ""), name);
        if (first != null) {
          shared
              .computeIfAbsent(first, unused -> new ArrayList<>())
              .add("`" + option.group(1) + "`");
          help = help.replace(option.group(), "");
        }
      }
      help = help.replaceAll("Options:\n(?! )", "").strip();
      text.append("\n### ").append(name).append("\n\n```text\n").append(help).append("\n```\n");
      shared.forEach(
          (first, options) ->
              text.append(
                  "\nIt shares " + String.join(", ", options) + " with `" + first + "`.\n"));
    }
    return text.append('\n').toString();
  }

  private static String helpOf(String command) {
    var bytes = new ByteArrayOutputStream();
    var out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
    var stdio =
        new Stdio(
            InputStream.nullInputStream(), out, System.err, Clock.systemUTC(), () -> false, false);
    Main.run(stdio, command, "--help");
    return bytes.toString(StandardCharsets.UTF_8);
  }

  /** Only parsed: what they do needs a cluster, a capture or hours. Not those with placeholders. */
  @Test
  void everyCommandOnThePagesHasTheseOptions() throws IOException {
    var calls = calls();
    assertThat(calls).hasSizeGreaterThan(10);

    for (var call : calls) {
      var words = Arrays.stream(call.split(" ")).map(word -> word.replace("'", "")).toList();
      var line = Main.commandLine(Stdio.system(), List.of(words.get(0)));
      assertThatCode(() -> line.parseArgs(words.toArray(String[]::new)))
          .as(call)
          .doesNotThrowAnyException();
    }
  }

  private static List<String> calls() throws IOException {
    try (var files = Files.list(ROOT.resolve("docs"))) {
      var pages =
          Stream.concat(
              Stream.of(ROOT.resolve("README.md")),
              files.filter(file -> file.toString().endsWith(".md")));
      return pages.flatMap(CommandsPageTest::calls).distinct().toList();
    }
  }

  private static Stream<String> calls(Path page) {
    return Pages.read(page)
        .replace("\\\n", " ")
        .lines()
        .flatMap(line -> CALL.matcher(line).results())
        .map(result -> result.group(1).strip().replaceAll("\\s+", " "))
        .filter(call -> Commands.NAMES.contains(call.split(" ")[0]))
        .filter(call -> !call.matches(".* [A-Z]+( .*)?"));
  }
}
