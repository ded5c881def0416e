package io.memberlist.spring.internal.config;

import io.memberlist.InvalidKeyException;
import io.memberlist.Keyring;
import io.memberlist.internal.text.SettingText;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognizes properties that were meant to set an encryption key, even if they are misspelt. */
public final class KeyLookalikes {

  private static final Pattern NAME =
      Pattern.compile(
          "(?i)memberlist[._].*(keys?|keyring|secret|password|encrypt(ion)?)"
              + "([-_.]?(file|enabled))?[\\W_\\d]*$");

  /**
   * Matches the text just before a key: a key property's name and the following separator, or any
   * separator that precedes a base64 key.
   */
  private static final Pattern BEFORE_KEY =
      Pattern.compile(
          "(?i)(secret[-_.]?key|encryption[._]key(s|ring[-_]?file))(\\[\\d+])*+[^\\w-]"
              + "|\\W(?=[\\w+/-]{22,}=|[a-z0-9+/]{32}$)");

  private KeyLookalikes() {}

  public static boolean isName(String property) {
    return NAME.matcher(property).find();
  }

  /**
   * Masks the end of a property name if it may be a secret. A value gets into the name when it is
   * written in braces, which YAML reads as a nested map, or after a colon or space where an equals
   * sign belongs.
   */
  static String masked(String name) {
    var cut = name.replaceFirst("(?s)([:\\s]).+", "$1******");
    var before = BEFORE_KEY.matcher(name);
    return before.find() && before.end() <= beforeValue(name).length()
        ? name.substring(0, before.end()) + "******"
        : cut;
  }

  /** Returns the name up to the first colon or space. */
  static String beforeValue(String name) {
    return name.split("[:\\s]", 2)[0];
  }

  static boolean hasKeyInName(String name) {
    return BEFORE_KEY.matcher(name).find();
  }

  /** Returns the valid keys in the value of a property, as they are written there. */
  public static List<String> keysIn(String value) {
    return SettingText.list(List.of(value.split(",", -1))).stream()
        .filter(KeyLookalikes::isKey)
        .toList();
  }

  /**
   * Returns whether the text contains a key. Words without capitals are skipped as likely paths.
   */
  static boolean hasKeyInText(String text) {
    return Stream.of(text.split("[\\s\\[\\]{},:\"']+"))
        .anyMatch(word -> isKey(word) && word.chars().anyMatch(Character::isUpperCase));
  }

  private static boolean isKey(String text) {
    try {
      return Keyring.parseKey(text).length > 0;
    } catch (InvalidKeyException _) {
      return false;
    }
  }
}
