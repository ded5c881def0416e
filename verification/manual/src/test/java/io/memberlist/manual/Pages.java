package io.memberlist.manual;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The pages for users, and the blocks of code in them. */
public final class Pages {

  /** The top folder of the repository. */
  public static final Path ROOT = Path.of("..", "..");

  private static final Path FOLDER = ROOT.resolve("docs");

  /**
   * The names of the guide's and the reference's pages, and that of the page with the commands
   * behind the figures.
   */
  static final List<String> ALL = names();

  private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w*)\\n(.*?)^```$");

  private Pages() {}

  private static List<String> names() {
    return Stream.of(in(""), in("reference/"), List.of("dev/measuring.md"))
        .flatMap(List::stream)
        .toList();
  }

  /** Returns the names of the pages in a folder below {@code docs}. */
  public static List<String> in(String folder) {
    try (var files = Files.list(FOLDER.resolve(folder))) {
      return files
          .map(file -> folder + file.getFileName())
          .filter(name -> name.endsWith(".md"))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A block of code and the language that it is marked with. */
  record Block(String page, String language, String text) {
    @Override
    public String toString() {
      return page + ": " + text.lines().limit(3).toList();
    }
  }

  /** Text of a page. */
  public static String read(String name) {
    return read(path(name));
  }

  /** Text of a file, with line feeds also where Git for Windows has checked it out. */
  public static String read(Path file) {
    try {
      return Files.readString(file).replace("\r\n", "\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Where a page is. */
  public static Path path(String name) {
    return FOLDER.resolve(name);
  }

  /** All blocks of all pages. */
  static Stream<Block> blocks() {
    return ALL.stream().flatMap(Pages::blocksOf);
  }

  /** All blocks of one page. */
  static Stream<Block> blocksOf(String page) {
    return BLOCK
        .matcher(read(page))
        .results()
        .map(result -> new Block(page, result.group(1), result.group(2)));
  }

  /** All blocks in one language. */
  static List<Block> blocks(String language) {
    return blocks().filter(block -> block.language.equals(language)).toList();
  }
}
