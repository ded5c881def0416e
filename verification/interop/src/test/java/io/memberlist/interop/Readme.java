package io.memberlist.interop;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The commands and snippets of the README or another page, as a reader copies them. */
final class Readme {

  static final Path ROOT = Path.of("..", "..").toAbsolutePath().normalize();

  private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w+)\\n(.*?)^```$");

  private final List<String> languages = new ArrayList<>();
  private final List<String> texts = new ArrayList<>();

  private final String text;

  private Readme(String text) {
    this.text = text;
    var block = BLOCK.matcher(text);
    while (block.find()) {
      languages.add(block.group(1));
      texts.add(block.group(2));
    }
  }

  static Readme read() throws IOException {
    return read("README.md");
  }

  static Readme read(String page) throws IOException {
    return new Readme(Files.readString(ROOT.resolve(page)));
  }

  /** All pages for users and the commands behind their figures, as one. */
  static Readme manual() throws IOException {
    var all = new StringBuilder(read().text).append(read("docs/dev/measuring.md").text);
    for (var folder : List.of("docs", "docs/reference")) {
      try (var pages = Files.newDirectoryStream(ROOT.resolve(folder), "*.md")) {
        for (var page : pages) {
          all.append(Files.readString(page));
        }
      }
    }
    return new Readme(all.toString());
  }

  /** The only command within a sentence or table that begins with the text. */
  String inline(String start) {
    var found = Pattern.compile("`(" + Pattern.quote(start) + "[^`]*)`").matcher(text).results();
    return only(start, found.map(code -> code.group(1).replace("\\|", "|")).toList());
  }

  /** The only snippet of the language that contains the text. */
  String snippet(String language, String part) {
    return only(language + " with " + part, snippets(language, part));
  }

  private List<String> snippets(String language, String part) {
    var found = new ArrayList<String>();
    for (int i = 0; i < texts.size(); i++) {
      if (languages.get(i).equals(language) && texts.get(i).contains(part)) {
        found.add(texts.get(i));
      }
    }
    return found;
  }

  /** All commands, each on one line. */
  List<String> commands() {
    return snippets("shell", "").stream()
        .flatMap(block -> block.replace("\\\n", " ").lines())
        .filter(line -> !line.isBlank())
        .toList();
  }

  /** The commands that begin with the text; at least one. */
  List<String> commands(String start) {
    var found = commands().stream().filter(command -> command.startsWith(start)).toList();
    if (found.isEmpty()) {
      throw new AssertionError("the page has no command " + start);
    }
    return found;
  }

  /** The only command that begins with the text. */
  String command(String start) {
    return only("command " + start, commands(start));
  }

  /** Returns the start from a class archive. As printed, it would ignore an unusable archive. */
  String commandThatNeedsItsArchive() {
    return command("java -XX:SharedArchiveFile").replaceFirst("java", "java -Xshare:on");
  }

  private static String only(String what, List<String> found) {
    if (found.size() != 1) {
      throw new AssertionError("the page should have one " + what + ", but has " + found);
    }
    return found.get(0);
  }
}
