package io.memberlist.containers;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.regex.Pattern;

/** The examples of the manual, as a reader copies them. */
final class Manual {

  static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

  private static final Pattern BLOCK = Pattern.compile("(?ms)^```\\w*\\n(.*?)^```$");

  private Manual() {}

  /** Returns the only block of code on the page that contains the text. */
  static String example(String page, String text) {
    var blocks = BLOCK.matcher(Host.read(ROOT.resolve("docs").resolve(page))).results();
    var found = blocks.map(block -> block.group(1)).filter(code -> code.contains(text)).toList();
    assertThat(found).as("the examples with '%s' in %s", text, page).hasSize(1);
    return found.get(0);
  }
}
