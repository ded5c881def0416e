package io.memberlist.spring.internal.actuate;

import io.memberlist.Keyring;
import io.memberlist.Memberlist;
import io.memberlist.spring.internal.config.KeyLookalikes;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.endpoint.SanitizableData;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.util.ObjectUtils;

/**
 * Masks the properties that hold encryption keys, and every other value that contains a key, such
 * as the variable behind a placeholder or the command line. Keys are looked up each time, because
 * they can change.
 */
record KeySanitizer(ConfigurableEnvironment environment, ObjectProvider<Memberlist> nodes)
    implements SanitizingFunction {

  /**
   * Matches 22 base64 characters, the length of the shortest key without padding. Most values do
   * not match, which avoids looking up the keys.
   */
  private static final Pattern BASE64 = Pattern.compile("[\\w+/-]{22}");

  @Override
  public SanitizableData apply(SanitizableData data) {
    // Remove backslashes, because JSON and shells may use them to escape characters of a key.
    var text = ObjectUtils.nullSafeToString(data.getValue()).replace("\\", "");
    boolean secret =
        SecretNames.matches(data.getKey())
            || (BASE64.matcher(text).find()
                && keys().stream().anyMatch(key -> text.contains(key.replace("=", ""))));
    return secret ? data.withSanitizedValue() : data;
  }

  /**
   * Returns the keys in the keyrings and in the {@code memberlist} properties. Overridden and
   * misspelt properties count too, since another instance may use their keys.
   */
  private List<String> keys() {
    var keys = new ArrayList<String>();
    for (var source : environment.getPropertySources()) {
      if (source instanceof EnumerablePropertySource<?> enumerable) {
        for (var name : enumerable.getPropertyNames()) {
          if (KeyLookalikes.isName(name)) {
            var value = String.valueOf(source.getProperty(name));
            keys.addAll(KeyLookalikes.keysIn(environment.resolvePlaceholders(value)));
          }
        }
      }
    }
    nodes.stream()
        .flatMap(node -> node.keyring().map(Keyring::keys).orElse(List.of()).stream())
        .forEach(key -> keys.add(Base64.getEncoder().encodeToString(key)));
    return keys;
  }
}
