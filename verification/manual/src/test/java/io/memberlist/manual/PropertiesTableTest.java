package io.memberlist.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.springframework.boot.json.JsonParserFactory;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

/**
 * The table of all properties in {@code docs/reference/configuration.md} is made from what editors
 * show. {@code -Ddocs=write} writes it anew.
 */
class PropertiesTableTest {

  private static final String PAGE = "reference/configuration.md";
  private static final String BEGIN = "<!-- properties: begin -->\n";
  private static final String END = "<!-- properties: end -->";
  private static final Pattern DEFAULT = Pattern.compile("(?s)(.*?)\\s*Default: (.+?)\\.?");

  /** What stands in the rows: default and meaning. */
  private record Property(String value, String meaning) {
    static Property of(Map<String, Object> metadata) {
      var mark = metadata.containsKey("deprecation") ? "Deprecated. " : "";
      var description = mark + metadata.get("description").toString().replace("|", "\\|");
      var value = metadata.get("defaultValue");
      var told = DEFAULT.matcher(description);
      if (told.matches()) {
        var presets = told.group(2).replaceAll("([^ ]+) \\((lan|wan|local)\\)", "`$1`");
        return new Property(presets.equals("none") ? "" : presets, told.group(1));
      }
      return new Property(value == null ? "" : "`" + text(value) + "`", description);
    }

    private static String text(Object value) {
      return value instanceof List<?> list
          ? String.join(",", list.stream().map(Object::toString).toList())
          : value.toString();
    }
  }

  @Test
  void theTableIsWhatEditorsShow() throws IOException {
    var page = Pages.read(PAGE);
    int begin = page.indexOf(BEGIN) + BEGIN.length();
    int end = page.indexOf(END);

    if ("write".equals(System.getProperty("docs"))) {
      Files.writeString(Pages.path(PAGE), page.substring(0, begin) + table() + page.substring(end));
    } else {
      assertThat(page.substring(begin, end))
          .as("run this test with -Ddocs=write")
          .isEqualTo(table());
    }
  }

  @Test
  void everyPropertyWithAChoiceOfValuesNamesThemAll() throws Exception {
    var choices = new ArrayList<String>();
    for (var metadata : properties()) {
      var name = metadata.get("name").toString();
      var type = metadata.get("type").toString();
      var values =
          type.startsWith("io.memberlist.") ? Class.forName(type).getEnumConstants() : null;
      if (values != null) {
        choices.add(name);
        for (var value : values) {
          assertThat(metadata.get("description").toString())
              .as(name)
              .containsPattern("(?i)\\b" + value + "\\b");
        }
      }
    }
    assertThat(choices).contains("memberlist.discovery.suspects", "memberlist.metrics.names");
  }

  /** A heading for each group, so that a search and a link find it. */
  private static String table() throws IOException {
    var groups = new TreeMap<String, Map<String, Property>>();
    for (var metadata : properties()) {
      var name = metadata.get("name").toString();
      var property = Property.of(metadata);
      groups.computeIfAbsent(group(name), key -> new TreeMap<>()).put(name, property);
    }
    var text = new StringBuilder();
    groups.forEach((group, properties) -> {
      text.append("\n### ").append(group).append("\n\n");
      text.append("| property | default | meaning |\n|---|---|---|\n");
      properties.forEach((name, property) ->
          text.append(
              "| `%s` | %s | %s |%n"
                  .formatted(name, property.value, property.meaning)
                  .replace("\r", "")));
    });
    return text.append("\n").toString().replace("|  |", "| |");
  }

  /** Returns the heading under which a property is listed. */
  private static String group(String name) {
    return name.startsWith("management.")
        ? "Switches of Spring Boot"
        : name.substring(0, name.lastIndexOf('.')).replace(".retry", "");
  }

  @SuppressWarnings("unchecked")
  private static List<Map<String, Object>> properties() throws IOException {
    var files =
        new PathMatchingResourcePatternResolver()
            .getResources("classpath*:META-INF/spring-configuration-metadata.json");
    var properties = new ArrayList<Map<String, Object>>();
    for (var file : files) {
      var json = file.getContentAsString(StandardCharsets.UTF_8);
      var metadata = JsonParserFactory.getJsonParser().parseMap(json);
      properties.addAll((List<Map<String, Object>>) metadata.get("properties"));
    }
    properties.removeIf(property -> !property.get("name").toString().contains("memberlist"));
    return properties;
  }
}
