package io.memberlist.spring.internal.config;

import io.memberlist.InvalidKeyException;
import io.memberlist.Keyring;
import io.memberlist.internal.text.SettingText;
import io.memberlist.spring.autoconfigure.MemberlistConnectionDetails;
import io.memberlist.spring.autoconfigure.MemberlistProperties;
import io.memberlist.spring.internal.config.checks.InvalidMemberlistKeyException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;

/**
 * Builds a keyring from the properties or from other connection details. Keys are bound as strings
 * and decoded here, so that a binding failure never prints one.
 *
 * @param primary the primary key, or null if the first of the others is primary
 * @param declaredProperty the key property that is present, even if empty; null if none is, or if
 *     the keys come from a file or custom connection details
 * @param file the file that the keys come from, and that their changes go to
 */
record KeyProperties(
    @Nullable SourcedKey primary,
    List<SourcedKey> others,
    @Nullable String declaredProperty,
    @Nullable KeyringFile file) {

  private static final String SECRET_KEY = "memberlist.secret-key";
  private static final String KEYS = "memberlist.encryption.keys";

  /** Matches what Spring or Kubernetes leaves in place if a variable is not set. */
  private static final Pattern PLACEHOLDER = Pattern.compile("\\$[{(]([\\w.-]+)[})]");

  /** An encoded key and the property it comes from. {@code toString} omits the key. */
  record SourcedKey(String property, String key) {
    SourcedKey orRandom() {
      return new SourcedKey(property, TestKeys.orRandom(property, key));
    }

    @Override
    public String toString() {
      return property;
    }
  }

  /** Reads the keys from custom connection details if they have any, else from the properties. */
  static KeyProperties of(
      MemberlistConnectionDetails details,
      MemberlistProperties properties,
      Environment environment) {
    if (!(details instanceof PropertiesMemberlistConnectionDetails)
        && !details.getKeys().isEmpty()) {
      var keys = details.getKeys();
      var own = details.getClass().getSimpleName() + ".keys";
      IntFunction<String> source = i -> propertyWith(keys.get(i), properties, own + "[" + i + "]");
      return new KeyProperties(null, sourcedKeys(source, keys), null, null);
    }
    var file = KeyringFile.of(properties, environment);
    if (file != null) {
      return new KeyProperties(
          null, sourcedKeys(KeyringFile.PROPERTY, read(file, environment)), null, file);
    }
    var rawSecret = properties.getSecretKey();
    var secret = rawSecret == null ? null : SettingText.plain(rawSecret);
    return new KeyProperties(
        secret == null || secret.isEmpty() ? null : new SourcedKey(SECRET_KEY, secret),
        sourcedKeys(KEYS, properties.getEncryption().getKeys()),
        secret != null
            ? SECRET_KEY
            : Stream.of(KEYS, KeyringFile.PROPERTY)
                .filter(environment::containsProperty)
                .findFirst()
                .orElse(null),
        null);
  }

  /**
   * Returns the name of the property that holds the key, or else the fallback. Some connection
   * details just pass on a property's value, and an error should then name that property.
   */
  private static String propertyWith(String key, MemberlistProperties properties, String fallback) {
    if (key.equals(properties.getSecretKey())) {
      return SECRET_KEY;
    }
    int index = properties.getEncryption().getKeys().indexOf(key);
    return index < 0 ? fallback : KEYS + "[" + index + "]";
  }

  /** Reads the keyring file. If that fails and the path looks like a key, the error omits it. */
  private static List<String> read(KeyringFile file, Environment environment) {
    try {
      return file.keys();
    } catch (InvalidMemberlistKeyException e) {
      throw KeyLookalikes.hasKeyInText(environment.getProperty(KeyringFile.PROPERTY, ""))
          ? new InvalidMemberlistKeyException(
              KeyringFile.PROPERTY,
              "it names no readable keyring file, and is not shown because it looks like a key."
                  + " A key belongs in 'memberlist.secret-key'.")
          : e;
    }
  }

  /** Replaces empty keys and unresolved placeholders with random keys. This is for tests only. */
  KeyProperties withRandomForUnset() {
    var first =
        primary == null && others.isEmpty() && declaredProperty != null
            ? new SourcedKey(declaredProperty, "")
            : primary;
    return new KeyProperties(
        first == null ? null : first.orRandom(),
        others.stream().map(SourcedKey::orRandom).toList(),
        declaredProperty,
        file);
  }

  private static List<SourcedKey> sourcedKeys(String property, List<String> keys) {
    return sourcedKeys(i -> property + "[" + i + "]", keys);
  }

  private static List<SourcedKey> sourcedKeys(IntFunction<String> source, List<String> keys) {
    var sourced = new ArrayList<SourcedKey>();
    for (int i = 0; i < keys.size(); i++) {
      var indexed = source.apply(i);
      var lines = SettingText.list(List.of(keys.get(i)));
      (lines.isEmpty() ? List.of("") : lines)
          .forEach(key -> sourced.add(new SourcedKey(indexed, key)));
    }
    return sourced;
  }

  /**
   * Returns the {@code Keyring} bean or a keyring of the configured keys, or null if there is
   * neither. The primary key may also be listed among the other keys.
   *
   * @throws InvalidMemberlistKeyException if a key is invalid or repeated, if there are both keys
   *     and a bean, or if there is only an empty key property: an unset variable must not silently
   *     disable encryption
   */
  @Nullable Keyring keyring(@Nullable Keyring bean) {
    var first = primary != null ? primary : others.isEmpty() ? null : others.getFirst();
    if (first == null && bean == null && declaredProperty != null) {
      throw new InvalidMemberlistKeyException(
          declaredProperty, "it is set but empty. Remove it to disable encryption.");
    }
    if (first == null) {
      return bean;
    }
    if (bean != null) {
      throw new InvalidMemberlistKeyException(first.property, "a Keyring bean is defined as well.");
    }
    var key = decode(first);
    List<byte[]> decoded = new ArrayList<>();
    for (var other : others) {
      var next = other.equals(first) ? key : decode(other);
      if (decoded.stream().anyMatch(earlier -> Arrays.equals(earlier, next))) {
        throw new InvalidMemberlistKeyException(other.property, "it occurs twice.");
      }
      decoded.add(next);
    }
    var keyring = Keyring.of(decoded, key);
    if (file != null) {
      file.follow(keyring);
    }
    return keyring;
  }

  private static byte[] decode(SourcedKey sourced) {
    var unset = PLACEHOLDER.matcher(sourced.key);
    // Somebody may have put the key itself between the braces, and that must not be printed.
    if (unset.matches() && KeyLookalikes.keysIn(unset.group(1)).isEmpty()) {
      throw new InvalidMemberlistKeyException(
          sourced.property,
          "the variable %s is not set. Export it where this application is started."
              .formatted(unset.group(1)));
    }
    try {
      return Keyring.parseKey(sourced.key);
    } catch (InvalidKeyException e) {
      var problem = String.valueOf(e.getMessage()).replaceFirst("^the key", "it") + ".";
      throw new InvalidMemberlistKeyException(sourced.property, problem);
    }
  }
}
