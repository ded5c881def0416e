package io.memberlist.compatibility;

import static java.util.Objects.requireNonNullElse;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.springframework.boot.json.JsonParserFactory;
import org.springframework.core.io.UrlResource;

/** The configuration of an application for the release configures the same today. */
class PropertiesTest {

  /** Those that depend on the preset have it in their description. */
  private static final Pattern DEFAULT = Pattern.compile("(?s).*(Default: .+\\(lan\\).+?)\\.?");

  @Test
  void everyPropertyKeepsNameTypeAndDefault() throws IOException {
    var today = new TreeMap<String, List<String>>();
    var files =
        getClass().getClassLoader().getResources("META-INF/spring-configuration-metadata.json");
    while (files.hasMoreElements()) {
      var text = new UrlResource(files.nextElement()).getContentAsString(StandardCharsets.UTF_8);
      for (var property : properties(text)) {
        var name = property.get("name").toString();
        if (name.matches("(management\\..*)?memberlist\\..*")) {
          // Our enums may move, because a configuration names only their constants.
          var type = property.get("type").toString().replaceAll("^io\\.memberlist\\..*\\$", "");
          today.put(name, List.of(type, defaultOf(property)));
        }
      }
    }

    Released.read("properties.txt", today).assertAllIn(today);
  }

  @SuppressWarnings("unchecked")
  private static List<Map<String, Object>> properties(String metadata) {
    return (List<Map<String, Object>>)
        JsonParserFactory.getJsonParser().parseMap(metadata).get("properties");
  }

  private static String defaultOf(Map<String, Object> property) {
    var told = DEFAULT.matcher(requireNonNullElse(property.get("description"), "").toString());
    return told.matches()
        ? told.group(1)
        : "Default: " + requireNonNullElse(property.get("defaultValue"), "none");
  }
}
