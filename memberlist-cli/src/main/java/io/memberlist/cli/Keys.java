package io.memberlist.cli;

import io.memberlist.InvalidKeyException;
import io.memberlist.Keyring;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Parses encryption keys given as base64, {@code hex:…}, or raw text of 16, 24 or 32 bytes. A key
 * can also come from {@linkplain Secrets a file or an environment variable}, and a keyring file can
 * hold several.
 */
public final class Keys {

  private static final String BASE64 = "b64:";
  private static final String HEX = "hex:";

  /** Matches a key that could be either 32 bytes of raw text or 24 bytes in base64. */
  private static final Pattern EITHER = Pattern.compile("[\\w+/-]{32}");

  /**
   * Matches text with both upper-case and lower-case letters. This suggests base64, because almost
   * every random key has both in that encoding.
   */
  private static final Pattern BOTH_CASES = Pattern.compile(".*([a-z].*[A-Z]|[A-Z].*[a-z]).*");

  private Keys() {}

  /**
   * The text of a key option, read only once because its file may be a pipe. {@code toString} hides
   * the key.
   *
   * @param typed true if the key was given literally, false if it came from a file or variable. If
   *     false, an {@linkplain #ambiguous ambiguous} key is tried as base64 first, because
   *     applications read keys as base64.
   */
  record Text(String text, boolean typed) {

    static Text of(String option) {
      var text = Secrets.read("--key", option);
      return new Text(text, text.equals(option));
    }

    /** Returns whether the text is 32 base64 characters, and so could also be a raw key. */
    boolean ambiguous() {
      return EITHER.matcher(text).matches();
    }

    @Override
    public String toString() {
      return "a key";
    }
  }

  /**
   * Parses a key option.
   *
   * @throws IllegalArgumentException if the key is invalid; the message omits the key
   */
  public static byte[] parse(String option) {
    return parse(Text.of(option), false);
  }

  /**
   * Like {@link #parse(String)}, but accepts hex or raw text of any length, because the result only
   * identifies a key to remove.
   *
   * @throws IllegalArgumentException for invalid hex; the exception never contains the key
   */
  public static byte[] bytes(String option) {
    try {
      return parse(option);
    } catch (IllegalArgumentException _) {
      return option.startsWith(HEX) ? hex(option) : option.getBytes(StandardCharsets.UTF_8);
    }
  }

  /** Returns a keyring with the first key as primary; it is empty if the list is. */
  public static Keyring ring(List<String> options) {
    return ring(options.stream().map(Text::of).toList(), false);
  }

  /**
   * Returns a keyring with the first key as primary.
   *
   * @param lessProbable whether to decode {@linkplain Text#ambiguous ambiguous} keys the less
   *     likely way
   */
  static Keyring ring(List<Text> texts, boolean lessProbable) {
    var keys = new ArrayList<byte[]>();
    for (var each : texts) {
      if (each.text.startsWith("[") && !each.typed) {
        keyringFile(each.text).forEach(key -> keys.add(base64(String.valueOf(key))));
      } else {
        keys.add(parse(each, lessProbable));
      }
    }
    return keys.isEmpty() ? Keyring.empty() : Keyring.of(keys, keys.getFirst());
  }

  /** Parses a keyring file in Serf's format, a JSON array. Errors never quote the keys. */
  private static List<?> keyringFile(String text) {
    try {
      if (Json.parse("{\"keys\":" + text + "}").get("keys") instanceof List<?> keys) {
        return keys;
      }
    } catch (IllegalArgumentException _) {
      // Reported below, without the keys.
    }
    throw new IllegalArgumentException("the keyring file is not a JSON array of keys in base64");
  }

  private static byte[] parse(Text given, boolean lessProbable) {
    var text = given.text;
    if (text.startsWith(HEX)) {
      return checked(hex(text));
    }
    if (text.startsWith(BASE64)) {
      return base64(text.substring(BASE64.length()));
    }
    var raw = text.getBytes(StandardCharsets.UTF_8);
    if (given.ambiguous()) {
      boolean base64 = BOTH_CASES.matcher(text).matches() || !given.typed;
      return base64 != lessProbable ? base64(text) : raw;
    }
    try {
      return Keyring.parseKey(text);
    } catch (InvalidKeyException _) {
      return checked(raw);
    }
  }

  private static byte[] base64(String text) {
    try {
      return Keyring.parseKey(text);
    } catch (InvalidKeyException e) {
      throw new IllegalArgumentException(e.getMessage());
    }
  }

  private static byte[] hex(String text) {
    try {
      return HexFormat.of().parseHex(text.substring(HEX.length()).strip());
    } catch (IllegalArgumentException _) {
      throw new IllegalArgumentException("a key is not hex, although it starts with hex:");
    }
  }

  private static byte[] checked(byte[] key) {
    if (key.length != 16 && key.length != 24 && key.length != 32) {
      throw new IllegalArgumentException(
          "a key is neither base64 of 16, 24 or 32 bytes, as keygen prints it, nor hex:…"
              + " or raw text of that length");
    }
    return key;
  }
}
