package io.memberlist.cli;

import io.memberlist.InvalidKeyException;
import io.memberlist.Keyring;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Keys as options spell them: base64 as {@code keygen} prints it and applications keep it, {@code
 * hex:…}, or raw text of 16, 24 or 32 bytes; also from {@linkplain Secrets a file or a variable},
 * where a file may be a keyring of several.
 */
public final class Keys {

  private static final String BASE64 = "b64:";
  private static final String HEX = "hex:";

  /** Raw text of 32 bytes as well as 24 bytes in base64. */
  private static final Pattern EITHER = Pattern.compile("[\\w+/-]{32}");

  /** Of random bytes in base64, one key in 10 million lacks them. */
  private static final Pattern BOTH_CASES = Pattern.compile(".*([a-z].*[A-Z]|[A-Z].*[a-z]).*");

  private Keys() {}

  /**
   * A key as text, read once, since a file may be a pipe; {@code toString} shows no key.
   *
   * @param typed whether it was an argument; files and variables are what applications read, too
   */
  record Text(String text, boolean typed) {

    static Text of(String option) {
      var text = Secrets.read(option);
      return new Text(text, text.equals(option));
    }

    /** Whether it can be two keys. */
    boolean ambiguous() {
      return EITHER.matcher(text).matches();
    }

    @Override
    public String toString() {
      return "a key";
    }
  }

  /**
   * The key's bytes.
   *
   * @throws IllegalArgumentException without showing the key
   */
  public static byte[] parse(String option) {
    return parse(Text.of(option), false);
  }

  /**
   * The same for bytes of any length, which are a key for comparing only.
   *
   * @throws IllegalArgumentException without showing the key, also not as a cause
   */
  public static byte[] bytes(String option) {
    try {
      return parse(option);
    } catch (IllegalArgumentException noKey) {
      return option.startsWith(HEX) ? hex(option) : option.getBytes(StandardCharsets.UTF_8);
    }
  }

  /** A ring with the first key as primary; empty for no keys. */
  public static Keyring ring(List<String> options) {
    return ring(options.stream().map(Text::of).toList(), false);
  }

  /**
   * The same.
   *
   * @param lessProbable whether a text that can be two keys is the less probable one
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
    return keys.isEmpty() ? Keyring.empty() : Keyring.of(keys, keys.get(0));
  }

  /** Serf's format, a JSON array; no message quotes the text. */
  private static List<?> keyringFile(String text) {
    try {
      if (Json.parse("{\"keys\":" + text + "}").get("keys") instanceof List<?> keys) {
        return keys;
      }
    } catch (IllegalArgumentException showsTheKeys) {
      // said below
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
    } catch (InvalidKeyException e) {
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
    } catch (IllegalArgumentException showsTheKey) {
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
