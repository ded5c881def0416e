package io.memberlist.manual;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.manual.Pages.Block;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.io.ByteArrayResource;

/** A block that a reader pastes into the code or the configuration of an application. */
record Example(Block block) {

  static final String README = "../README.md";

  private static final Pattern BEAN =
      Pattern.compile(
          "@(Bean|Component|Service|Repository|\\w*Controller\\w*|\\w*Configuration|Enable\\w+"
              + "|SpringBootApplication|EventListener|Scheduled)\\b");
  private static final Pattern MANIFEST = Pattern.compile("(?m)^(apiVersion|services):");
  private static final Pattern ADVICE_TO_MERGE =
      Pattern.compile("#.*(add to your list|those that you already)");

  private static final List<Example> ALL =
      Stream.concat(Pages.blocksOf(README), Pages.blocks())
          .filter(block -> List.of("java", "yaml", "properties").contains(block.language()))
          .filter(block -> !MANIFEST.matcher(block.text()).find())
          .map(Example::new)
          .toList();

  /** Returns the only example of the page that contains the text. */
  static Example of(String page, String text) {
    var found =
        ALL.stream()
            .filter(each -> each.block.page().equals(page) && each.block.text().contains(text))
            .toList();
    assertThat(found).as("the examples of %s that contain '%s'", page, text).hasSize(1);
    return found.get(0);
  }

  /** Returns the examples that define beans or set properties of other libraries. */
  static List<Example> withSideEffects() {
    return ALL.stream().filter(Example::hasSideEffects).toList();
  }

  private boolean hasSideEffects() {
    return isJava()
        ? BEAN.matcher(block.text()).find()
        : properties().keySet().stream().anyMatch(name -> !name.startsWith("memberlist."));
  }

  boolean isJava() {
    return block.language().equals("java");
  }

  /** Returns the properties that the example sets, as Spring Boot reads them. */
  Map<String, String> properties() {
    if (isJava()) {
      return Map.of();
    }
    var loader =
        block.language().equals("yaml")
            ? new YamlPropertySourceLoader()
            : new PropertiesPropertySourceLoader();
    var text = new ByteArrayResource(block.text().getBytes(UTF_8));
    var properties = new LinkedHashMap<String, String>();
    try {
      for (var source : loader.load(block.page(), text)) {
        for (var name : ((EnumerablePropertySource<?>) source).getPropertyNames()) {
          properties.put(name, String.valueOf(source.getProperty(name)));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return properties;
  }

  /** Each value replaces the existing one, unless a comment on its line says to keep that too. */
  void addTo(Map<String, String> settings) {
    properties()
        .forEach((name, value) ->
            settings.merge(name, value, (old, added) -> merges(name) ? old + "," + added : added));
  }

  private boolean merges(String name) {
    return block
        .text()
        .lines()
        .filter(line -> line.startsWith(name))
        .anyMatch(ADVICE_TO_MERGE.asPredicate());
  }

  @Override
  public String toString() {
    var lines = block.text().lines().filter(line -> !line.isBlank() && !line.startsWith("import "));
    return block.page() + ": " + lines.limit(3).toList();
  }
}
