package io.memberlist.compatibility;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Every public type of a promised module is documented for users, or in an internal package. */
class DeclaredApiTest {

  private static final Path ROOT = Path.of("..", "..");
  private static final Pattern MODULE = Pattern.compile("<artifactId>(memberlist-[a-z-]+)<");
  private static final Pattern CODE = Pattern.compile("(?s)```.*?```|`[^`]+`");
  private static final Pattern INTERNAL_PACKAGE = Pattern.compile("(?m)^package .*\\.internal\\b");
  private static final Pattern PUBLIC = Pattern.compile("(?m)^public ");

  private static final List<Type> TYPES = new ArrayList<>();

  /** A top-level type. Nested types share the status of the type that encloses them. */
  private record Type(Path file, String source, String packageJavadoc) {

    boolean isNamedIn(String text) {
      var name = file.getFileName().toString().replace(".java", "");
      return Pattern.compile("\\b" + name + "\\b").matcher(text).find();
    }
  }

  @BeforeAll
  static void readThePublishedModules() throws IOException {
    var bom = Files.readString(ROOT.resolve("memberlist-bom/pom.xml"));
    for (var module : MODULE.matcher(bom).results().map(match -> match.group(1)).toList()) {
      var sources = ROOT.resolve(module).resolve("src/main/java");
      // Nothing of the simulator is promised.
      if (Files.isDirectory(sources) && !module.equals("memberlist-simulator")) {
        try (var files = Files.walk(sources)) {
          for (var file : files.filter(Files::isRegularFile).toList()) {
            read(file);
          }
        }
      }
    }
    assertThat(TYPES).anyMatch(type -> type.file().endsWith("Memberlist.java"));
  }

  private static void read(Path file) throws IOException {
    var source = Files.readString(file);
    if (!PUBLIC.matcher(source).find() || INTERNAL_PACKAGE.matcher(source).find()) {
      return;
    }
    var info = file.resolveSibling("package-info.java");
    TYPES.add(new Type(file, source, Files.exists(info) ? Files.readString(info) : ""));
  }

  /** Returns the code spans and blocks of the manual, since prose may use a name as a mere word. */
  private static String codeInTheManual() throws IOException {
    var text = new StringBuilder(Files.readString(ROOT.resolve("README.md")));
    for (var folder : List.of("docs", "docs/reference")) {
      try (var pages = Files.newDirectoryStream(ROOT.resolve(folder), "*.md")) {
        for (var page : pages) {
          text.append(Files.readString(page));
        }
      }
    }
    return CODE.matcher(text).results().map(MatchResult::group).collect(joining("\n"));
  }

  @Test
  void aTypeForUsersIsNamedInTheManualOrItsPackage() throws IOException {
    var manual = codeInTheManual();

    assertThat(TYPES)
        .filteredOn(type -> !type.isNamedIn(type.packageJavadoc() + manual))
        .extracting(Type::file)
        .as(
            "Say in the manual or in package-info.java what these types are for. If they are not"
                + " for users, move them to an internal package")
        .isEmpty();
  }

  @Test
  void noTypeIsHiddenFromUsersInPlace() {
    assertThat(TYPES)
        .filteredOn(
            type -> type.source().contains("@hidden") || type.source().contains("@Internal"))
        .extracting(Type::file)
        .as("Move these types to an internal package")
        .isEmpty();
  }
}
