package io.memberlist.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A program that was written, or only compiled, for a released version works with this one. */
class PublicTypesTest {

  private static final String ABSTRACT = "abstract ";

  @Test
  void everythingThatAReleasedVersionHadIsThere() throws IOException {
    var today = PublicTypes.of(PublicTypes.PUBLISHED);
    var released = Released.read("types.txt", today);

    assertThat(released.entries()).containsKey("io.memberlist.Memberlist");
    released.assertNone(broken(released.entries(), today));
  }

  private static List<String> broken(
      Map<String, Set<String>> released, Map<String, Set<String>> today) {
    var broken = new ArrayList<String>();
    released.forEach(
        (type, before) -> {
          var now = today.get(type);
          if (now == null) {
            broken.add(type + " is gone or no longer public");
            return;
          }
          before.stream()
              .filter(line -> !isThere(line, now))
              .forEach(line -> broken.add(type + " no longer has: " + line));
          now.stream()
              .filter(line -> line.startsWith(ABSTRACT) && !before.contains(line))
              .filter(line -> before.contains("interface") || before.contains("class"))
              .forEach(line -> broken.add(type + " needs a default for the new: " + line));
        });
    return broken;
  }

  /** A method may get a body, and a class may be opened for subclasses. */
  private static boolean isThere(String line, Set<String> now) {
    return now.contains(line)
        || line.startsWith(ABSTRACT) && now.contains(line.substring(ABSTRACT.length()))
        || line.equals("final class") && now.contains("class");
  }

  @Test
  void whatBreaksAProgramIsNamed() {
    var released =
        Map.of(
            "Gone", Set.of("class"),
            "Closed", Set.of("class", "void open()"),
            "Listener", Set.of("interface", "abstract void heard()"),
            "Result", Set.of("final class", "String text()"));
    var today =
        Map.of(
            "Closed", Set.of("final class", "void open()"),
            "Listener", Set.of("interface", "void heard()", "abstract void seen()"),
            "Result", Set.of("class", "CharSequence text()"));

    assertThat(broken(released, today))
        .containsExactlyInAnyOrder(
            "Gone is gone or no longer public",
            "Closed no longer has: class",
            "Listener needs a default for the new: abstract void seen()",
            "Result no longer has: String text()");
  }
}
