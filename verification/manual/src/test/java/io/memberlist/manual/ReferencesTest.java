package io.memberlist.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.metrics.Metric;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.json.JsonParserFactory;
import org.springframework.core.io.UrlResource;

/** What the pages name exists: files, sections, properties, meters. */
class ReferencesTest {

  private static final Path ROOT = Pages.ROOT;
  private static final Pattern CODE = Pattern.compile("(?ms)^```.*?^```$|`[^`\\n]*`");
  private static final Pattern LINK =
      Pattern.compile("]\\(([^)\\s]+)\\)|(?:src|srcset|href)=\"([^\"]+)\"");
  private static final Pattern HEADING = Pattern.compile("(?m)^#{1,6} (.+)$");
  private static final Pattern ANCHOR = Pattern.compile("<a id=\"([^\"]+)\">");
  private static final Pattern NAME =
      Pattern.compile("(?<![\\w.])memberlist\\.[a-z][a-z0-9.-]*[a-z0-9](?![(\\w])");

  /** A section, or the number of a difference or quirk. */
  private static final Pattern NUMBERED =
      Pattern.compile("(?m)^#+ (\\d+(?:\\.\\d+)*)\\.? |^\\| (\\d+\\.\\d+|[DQ]\\d+) \\|");

  private static final Pattern REFERENCE =
      Pattern.compile("§(Q?\\d+(?:\\.\\d+)*)|(?<=[ (*])(D\\d{1,2})(?=[ ,.;:)])");
  private static final Pattern VARIABLE = Pattern.compile("\\bMEMBERLIST_[A-Z_]+");

  static Stream<Path> pages() throws IOException {
    try (var files = Files.walk(ROOT.resolve("docs"))) {
      return Stream.concat(
          Stream.of(
                  "README.md",
                  "CHANGELOG.md",
                  "CONTRIBUTING.md",
                  "SECURITY.md",
                  "sample-app/README.md")
              .map(ROOT::resolve),
          files.filter(file -> file.toString().endsWith(".md")))
          .toList()
          .stream();
    }
  }

  @ParameterizedTest
  @MethodSource("pages")
  void everyLinkLeadsToAFileAndASection(Path page) throws IOException {
    var text = CODE.matcher(Pages.read(page)).replaceAll("");
    var broken = new ArrayList<String>();
    for (var link : LINK.matcher(text).results().map(ReferencesTest::target).toList()) {
      if (!link.matches("(https?|mailto):.*") && !leadsSomewhere(page, link)) {
        broken.add(link);
      }
    }

    assertThat(broken).isEmpty();
  }

  @Test
  void onlyThePageOnReleasesNamesACommit() {
    var commit = Pattern.compile("`(?=[a-f]*\\d)(?=\\d*[a-f])[0-9a-f]{7,8}`");

    assertThat(Stream.concat(Stream.of("../README.md"), Pages.ALL.stream()))
        .filteredOn(page -> commit.matcher(Pages.read(page)).find())
        .containsExactly("reference/releases.md");
  }

  @Test
  void theReadmeListsEveryPageForUsers() {
    var index = Pages.read("../README.md").split("(?m)^## The manual$", 2)[1];

    assertThat(Stream.concat(Pages.in("").stream(), Pages.in("reference/").stream()))
        .isNotEmpty()
        .allSatisfy(page -> assertThat(index).contains("(docs/" + page + ")"));
  }

  /** Limits that are few enough to need no headings are exempt. */
  @Test
  void theLimitsOfEachTopicBeginWithWhatCanFailSilently() {
    var sections =
        Pages.in("reference/").stream()
            .flatMap(page -> Stream.of(Pages.read(page).split("(?m)^## ")))
            .filter(section -> section.startsWith("Limits\n") && section.contains("\n### "));

    assertThat(sections)
        .hasSizeGreaterThan(10)
        .allSatisfy(section ->
            assertThat(section.lines().filter(line -> line.startsWith("### ")))
                .startsWith("### What can fail silently"));
  }

  @Test
  void everyPageThatTheSourcesNameExists() throws IOException {
    var page = Pattern.compile("\\bdocs/[\\w/-]+\\.md");

    for (var file : allSources()) {
      assertThat(page.matcher(Pages.read(file)).results().map(MatchResult::group))
          .as(file.toString())
          .allMatch(name -> Files.exists(ROOT.resolve(name)));
    }
  }

  private static String target(MatchResult link) {
    return link.group(1) == null ? link.group(2) : link.group(1);
  }

  @Test
  void everySectionOfTheProtocolThatCommentsNameExists() throws IOException {
    var known = new HashSet<>(numbers(Pages.path("dev/protocol.md"), NUMBERED));
    known.addAll(numbers(Pages.path("dev/extensions.md"), NUMBERED));

    assertThat(known).contains("9.3", "23.1", "D12", "Q1");
    for (var file : allSources()) {
      assertThat(numbers(file, REFERENCE)).as(file.toString()).isSubsetOf(known);
    }
  }

  private static List<Path> allSources() throws IOException {
    var files = new ArrayList<Path>();
    try (var modules =
        Files.find(ROOT, 2, (each, attributes) -> Files.exists(each.resolve("pom.xml")))) {
      for (var module : modules.toList()) {
        files.addAll(sources(module));
      }
    }
    return files;
  }

  /**
   * An ellipsis stands for values. {@link StartFailuresTest} provokes the messages of a failed
   * start.
   */
  @Test
  void everyLogLineThatTroubleshootingQuotesIsInTheCode() throws IOException {
    var code = new StringBuilder();
    for (var module :
        List.of(
            "memberlist-core",
            "memberlist-cluster",
            "memberlist-test",
            "memberlist-spring-boot-starter",
            "memberlist-spring-boot-starter-test",
            "memberlist-spring-boot-ui",
            "memberlist-cli")) {
      for (var file : sources(ROOT.resolve(module))) {
        if (file.startsWith(ROOT.resolve(module).resolve("src/main"))) {
          code.append(Pages.read(file).replaceAll("\"\\s*\\+\\s*\"", ""));
        }
      }
    }
    var page =
        Pages.read("reference/troubleshooting.md").split("## The application does not start", 2)[0];

    var quoted =
        CODE.matcher(page)
            .results()
            .map(MatchResult::group)
            .filter(quote -> quote.matches("`.*[a-z] [a-z…].*`"))
            .flatMap(quote -> Stream.of(quote.split(" ?[`…] ?")));

    assertThat(quoted).hasSizeGreaterThan(20).allMatch(words -> code.indexOf(words) >= 0);
  }

  private static List<Path> sources(Path module) throws IOException {
    var sources = module.resolve("src");
    if (!Files.exists(sources)) {
      return List.of();
    }
    try (var files = Files.walk(sources)) {
      return files.filter(file -> file.toString().endsWith(".java")).toList();
    }
  }

  private static Set<String> numbers(Path file, Pattern pattern) throws IOException {
    return pattern
        .matcher(Pages.read(file))
        .results()
        .map(ReferencesTest::target)
        .collect(Collectors.toSet());
  }

  private static boolean leadsSomewhere(Path page, String link) throws IOException {
    var parts = link.split("#", 2);
    var file = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
    return Files.exists(file) && (parts.length == 1 || anchors(file).contains(parts[1]));
  }

  /** As GitHub makes them; a title that occurs again has a number. */
  private static Set<String> anchors(Path file) throws IOException {
    var text = Pages.read(file).replaceAll("(?ms)^```.*?^```$", "");
    var anchors = new HashSet<String>();
    HEADING
        .matcher(text)
        .results()
        .map(heading -> heading.group(1).toLowerCase(Locale.ROOT))
        .map(title -> title.replaceAll("[^\\p{L}\\p{N} _-]", "").replace(' ', '-'))
        .forEach(anchor -> {
          int number = 0;
          var unique = anchor;
          while (!anchors.add(unique)) {
            unique = anchor + "-" + ++number;
          }
        });
    ANCHOR.matcher(text).results().forEach(anchor -> anchors.add(anchor.group(1)));
    return anchors;
  }

  @Test
  void everyPropertyAndMeterThatIsNamedExists() throws IOException {
    var known = properties();
    known.addAll(meters());
    known.addAll(Set.of("memberlist.cmd", "memberlist.jsa")); // files of the command line
    known.add("memberlist.dismissals"); // a channel

    var bounds = Stream.of("dev/live-page.md");
    for (var page : Stream.concat(Pages.ALL.stream(), bounds).toList()) {
      var named = NAME.matcher(withoutJava(page)).results().map(MatchResult::group).distinct();
      assertThat(named.filter(name -> !isKnown(name, known))).as(page).isEmpty();
    }
  }

  /** There, {@code memberlist} is a variable. */
  private static String withoutJava(String page) {
    return Pages.read(page).replaceAll("(?ms)^```java.*?^```$", "");
  }

  /** Also a group of them, and one entry of a map. */
  private static boolean isKnown(String name, Set<String> known) {
    return name.startsWith("memberlist.test.") // of the libraries for tests
        || known.contains(name)
        || known.contains(name.substring(0, name.lastIndexOf('.')))
        || known.stream().anyMatch(each -> each.startsWith(name + "."));
  }

  @Test
  void everyEnvironmentVariableSetsAProperty() throws IOException {
    var known =
        properties().stream()
            .map(name -> name.replace("-", "").replace('.', '_').toUpperCase(Locale.ROOT))
            .collect(Collectors.toSet());

    for (var page : Pages.ALL) {
      var named = VARIABLE.matcher(Pages.read(page)).results().map(MatchResult::group);
      assertThat(named).as(page).isSubsetOf(known);
    }
  }

  /** Of the starter, and of the live page, which is a module of its own. */
  @SuppressWarnings("unchecked")
  private static Set<String> properties() throws IOException {
    var names = new HashSet<String>();
    var files =
        ReferencesTest.class
            .getClassLoader()
            .getResources("META-INF/spring-configuration-metadata.json");
    for (var file : Collections.list(files)) {
      var json = new UrlResource(file).getContentAsString(StandardCharsets.UTF_8);
      var all = JsonParserFactory.getJsonParser().parseMap(json);
      ((List<java.util.Map<String, Object>>) all.get("properties"))
          .forEach(property -> names.add((String) property.get("name")));
    }
    return names;
  }

  private static Set<String> meters() {
    var names = Arrays.stream(Metric.values()).map(Metric::meter).collect(Collectors.toSet());
    names.addAll(Set.of("memberlist.cluster.events", "memberlist.coordinator"));
    names.addAll(Set.of("memberlist.coordinator.skipped", "memberlist.coordinator.vacancy"));
    names.add("memberlist.relay.lost");
    names.addAll(Set.of("memberlist.cache.clears", "memberlist.cache.key.clears"));
    names.addAll(Set.of("memberlist.cache.overflows", "memberlist.cache.wait.timeouts"));
    names.addAll(
        Set.of(
            "memberlist.cache.misses.forgotten",
            "memberlist.cache.puts.uncompared",
            "memberlist.cache.repeats.overtaken"));
    names.addAll(Set.of("memberlist.job.runs", "memberlist.job.overdue"));
    names.add("memberlist.job.awaiting.join");
    names.addAll(Set.of("memberlist.event.publish", "memberlist.event.listen"));
    names.addAll(Set.of("memberlist.request.ask", "memberlist.request.answer"));
    names.addAll(Set.of("memberlist.requests.answers", "memberlist.requests.refused"));
    names.add("memberlist.requests.handled");
    names.addAll(Set.of("memberlist.ownership.instances", "memberlist.ownership.owning"));
    names.addAll(Set.of("memberlist.join.jdbc.age", "memberlist.discovery.last.resort"));
    return names;
  }

  /** Zsh takes neither a comment behind a command nor a bare question mark. */
  @Test
  void everyCommandCanBePastedIntoAShell() {
    var lines = Pages.blocks("shell").stream().flatMap(block -> block.text().lines()).toList();

    assertThat(lines)
        .isNotEmpty()
        .noneMatch(line -> line.startsWith("#") || line.contains(" #"))
        .map(line -> line.replaceAll("'[^']*'", ""))
        .noneMatch(line -> line.matches(".*[?*\\[\\]!].*|.*&.*\\S.*"));
  }
}
