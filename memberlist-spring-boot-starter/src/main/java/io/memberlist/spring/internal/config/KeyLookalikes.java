package io.memberlist.spring.internal.config;

import io.memberlist.InvalidKeyException;
import io.memberlist.Keyring;
import io.memberlist.SettingText;
import java.util.List;
import java.util.regex.Pattern;

/** Recognizes properties that were meant to set an encryption key, even if they are misspelt. */
public final class KeyLookalikes {

  private static final Pattern NAME =
      Pattern.compile(
          "(?i)memberlist[._].*(keys?|keyring|secret|password|encrypt(ion)?)"
              + "([-_.]?(file|enabled))?[\\W_\\d]*$");

  private KeyLookalikes() {}

  public static boolean isName(String property) {
    return NAME.matcher(property).find();
  }

  /** Returns the valid keys in the value of a property, as they are written there. */
  public static List<String> keysIn(String value) {
    return SettingText.list(List.of(value.split(",", -1))).stream()
        .filter(KeyLookalikes::isKey)
        .toList();
  }

  private static boolean isKey(String text) {
    try {
      return Keyring.parseKey(text).length > 0;
    } catch (InvalidKeyException e) {
      return false;
    }
  }
}
