package io.memberlist.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the batch files for Windows as far as that is possible without running them. */
class LauncherTest {

  private static List<String> found(String text, String pattern) {
    return Pattern.compile(pattern, Pattern.MULTILINE)
        .matcher(text)
        .results()
        .map(result -> result.group(1))
        .toList();
  }

  @Test
  void bothCommandsLookForTheSameFilesAndSayTheSame() throws IOException {
    var shell = Files.readString(Path.of("bin/memberlist"));
    var windows = Files.readString(Path.of("bin/memberlist.cmd")).replace("\r\n", "\n");

    assertThat(found(windows, "set \"jar=%here%(.*)\"$"))
        .map(file -> file.replace('\\', '/'))
        .isEqualTo(found(shell, "jar=\\$here/(.*)$"))
        .hasSize(2);
    assertThat(found(windows, "^echo \"%\\w+%\" (.*)>&2$"))
        .map(sentence -> sentence.replace(".\\mvnw.cmd", "./mvnw"))
        .containsExactlyInAnyOrderElementsOf(found(shell, "echo \"\\$\\w+ (.*)\" >&2$"))
        .hasSize(3);
    assertThat(found(windows, "^:(\\w+)$"))
        .containsAll(found(windows, "(?:goto|call) :(\\w+)"))
        .isNotEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"bin/memberlist.cmd", "../mvnw.cmd"})
  void aBatchFileTellsAnOldJavaByItsVersion(String file) throws IOException {
    var patterns = found(Files.readString(Path.of(file)), "/c:\"([^\"]+)\"");
    var tooOld = Pattern.compile(String.join("|", patterns)).asPredicate();

    assertThat(List.of("1.8.0_401-b10", "11.0.25+9", "24.0.2+12", "25+36", "27-ea+19", "30.0.1+1"))
        .filteredOn(version -> tooOld.test("openjdk full version \"" + version + '"'))
        .containsExactly("1.8.0_401-b10", "11.0.25+9", "24.0.2+12");
  }

  @Test
  void theMavenWrapperReadsTheVersionOfJavacBehindOtherOutput() throws IOException {
    var wrapper = Files.readString(Path.of("../mvnw.cmd"));
    var pattern = found(wrapper, "\\$javac -version \\| Out-String\\) -match '([^']+)'");
    var output = "Picked up JAVA_TOOL_OPTIONS: -Dfile.encoding=UTF-8\r\njavac 25.0.3\r\n";

    assertThat(pattern).hasSize(1);
    assertThat(found(output, pattern.get(0))).containsExactly("25");
  }

  @Test
  void theMavenWrapperKeepsTheCallersModulePathFromWindowsPowerShell() throws IOException {
    var wrapper = Files.readString(Path.of("../mvnw.cmd"));

    assertThat(found(wrapper, "^(set \"PSModulePath=.*\"|powershell|call)"))
        .containsExactly(
            "set \"PSModulePath=\"",
            "powershell",
            "powershell",
            "set \"PSModulePath=%CALLERS_MODULE_PATH%\"",
            "call");
  }
}
