package io.memberlist.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A record of what the release offers, as text: names, and indented below each what it has. Right
 * after a release, {@code ./mvnw verify -Dreleased=write} adds what was new in it; it never takes a
 * line out.
 */
public final class Released {

  private static final Path FOLDER = Path.of("src/test/resources/released");
  private static final String INDENTED = "  ";

  private final Path file;
  private final Map<String, Set<String>> entries;

  private Released(Path file, Map<String, Set<String>> entries) {
    this.file = file;
    this.entries = entries;
  }

  /** The record with that name, which is completed in a run that writes. */
  public static Released read(String name, Map<String, ? extends Collection<String>> today)
      throws IOException {
    var file = FOLDER.resolve(name);
    var entries = new TreeMap<String, Set<String>>();
    Set<String> current = Set.of();
    for (var line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
      if (line.startsWith(INDENTED)) {
        current.add(line.strip());
      } else {
        current = entries.computeIfAbsent(line, key -> new TreeSet<>());
      }
    }
    var released = new Released(file, entries);
    if ("write".equals(System.getProperty("released"))) {
      released.add(today);
    }
    return released;
  }

  private void add(Map<String, ? extends Collection<String>> today) throws IOException {
    today.forEach(
        (name, details) -> entries.computeIfAbsent(name, key -> new TreeSet<>()).addAll(details));
    var text = new StringBuilder();
    entries.forEach((name, details) -> {
      text.append(name).append('\n');
      details.forEach(each -> text.append(INDENTED).append(each).append('\n'));
    });
    Files.createDirectories(FOLDER);
    Files.writeString(file, text);
  }

  /** What of the record is not there today, in a sentence each. */
  private List<String> missingIn(Map<String, ? extends Collection<String>> today) {
    var missing = new ArrayList<String>();
    entries.forEach((name, details) -> {
      var now = today.get(name);
      if (now == null) {
        missing.add(name + " is gone");
      } else {
        details.stream()
            .filter(line -> !now.contains(line))
            .forEach(line -> missing.add(name + " no longer has: " + line));
      }
    });
    return missing;
  }

  /** Fails if something is missing, and tells a maintainer what to do. */
  public void assertAllIn(Map<String, ? extends Collection<String>> today) {
    assertThat(entries).isNotEmpty();
    assertThat(missingIn(today))
        .as(
            "What was written for the release has to keep working. Restore these. If users gain "
                + "from the change, give it a step in CHANGELOG.md, and change its lines in "
                + "verification/compatibility/%s. What is new since the release needs no line.",
            file)
        .isEmpty();
  }
}
