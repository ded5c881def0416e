package io.memberlist.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.memberlist.manual.Pages;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** {@code docs/reference/cli.md} shows every command, and all pages call commands that exist. */
class CommandsPageTest {

  private static final Path ROOT = Pages.ROOT;
  private static final Path PAGE = ROOT.resolve("docs/reference/cli.md");
  private static final Pattern CALL =
      Pattern.compile(
          "(?:^java -jar memberlist-cli/target/memberlist-cli\\.jar |(?:^|`|\\| )memberlist )"
              + "([a-z][^|`\\[#]*)");

  @Test
  void thePageShowsEveryCommand() {
    var page = Pages.read(PAGE);

    assertThat(Commands.NAMES).isNotEmpty().allMatch(name -> page.contains("memberlist " + name));
  }

  /** Only parsed: what they do needs a cluster, a capture or hours. Not those with placeholders. */
  @Test
  void everyCommandOnThePagesHasTheseOptions() {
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

  private static List<String> calls() {
    return Stream.of(List.of("../README.md"), Pages.in(""), Pages.in("reference/"))
        .flatMap(List::stream)
        .flatMap(page -> calls(Pages.path(page)))
        .distinct()
        .toList();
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
