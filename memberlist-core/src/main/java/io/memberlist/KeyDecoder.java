package io.memberlist;

import io.memberlist.internal.net.PlainText;
import java.util.Base64;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decodes encryption keys from text. No exception message or cause contains a key. */
final class KeyDecoder {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.security");

  private static final Pattern HEX = Pattern.compile("[0-9a-fA-F]+");

  /** The command line uses these prefixes, and valid base64 never starts with them. */
  private static final Pattern PREFIX = Pattern.compile("^(b64|base64):");

  /** The shortest key, 16 bytes, has this many base64 characters without padding. */
  static final int MIN_BASE64_LENGTH = 22;

  private KeyDecoder() {}

  static byte[] read(String text) {
    var encoded = PREFIX.matcher(PlainText.of(text)).replaceFirst("");
    if (encoded.isEmpty()) {
      throw new InvalidKeyException("the key is empty", 0);
    }
    byte[] key;
    try {
      key = Base64.getDecoder().decode(encoded.replace('-', '+').replace('_', '/'));
    } catch (IllegalArgumentException _) {
      throw new InvalidKeyException("the key is not base64" + hint(encoded), 0);
    }
    boolean hex = HEX.matcher(encoded).matches();
    if (key.length != 16 && key.length != 24 && key.length != 32) {
      throw new InvalidKeyException(
          "the key decodes to "
              + key.length
              + " bytes. AES-GCM keys have 16, 24 or 32 bytes"
              + hint(encoded),
          key.length);
    }
    if (hex) { // only one random key in 10^14 has hexadecimal digits alone
      log.warn(
          "An encryption key of {} hexadecimal digits was read as base64, as Serf and Consul do."
              + " Create keys with 'openssl rand -base64 32' to get their full strength",
          encoded.length());
    }
    return key;
  }

  /** Returns a hint if the text looks like a common mistake, and otherwise an empty string. */
  private static String hint(String text) {
    if (HEX.matcher(text.replaceFirst("^(hex:|0x)", "")).matches()) {
      return ". It looks hexadecimal; write the same bytes in base64";
    }
    if (text.contains("${") || text.contains("$(")) {
      return ". It has a placeholder without a value";
    }
    if (text.startsWith("/") || text.startsWith("file:")) {
      return ". It looks like the path of a file; use the file's content";
    }
    var words = PlainText.words(text);
    boolean keys =
        words.size() > 1 && words.stream().allMatch(word -> word.length() >= MIN_BASE64_LENGTH);
    return keys ? ". It looks like several keys; specify only one" : "";
  }
}
