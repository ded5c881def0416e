package io.memberlist.spring.internal.config;

import java.security.SecureRandom;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Supplies random encryption keys in a test whose key variables are unset, or whose keyring file is
 * missing. Nobody outside this JVM can then send to the node.
 */
final class TestKeys {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.lifecycle");

  /** The generated keys, shared by all instances in this JVM so that they can join each other. */
  private static final Map<String, String> KEYS = new ConcurrentHashMap<>();

  private TestKeys() {}

  /** Returns the key itself, or a random one if it is empty or an unresolved Spring placeholder. */
  static String orRandom(String property, String key) {
    if (!key.isEmpty() && !key.startsWith("${")) {
      return key;
    }
    log.info("{} has no value, so this test uses a random key", property);
    return KEYS.computeIfAbsent(key.isEmpty() ? property : key, unused -> random());
  }

  static String random() {
    var bytes = new byte[32];
    new SecureRandom().nextBytes(bytes);
    return Base64.getEncoder().encodeToString(bytes);
  }
}
