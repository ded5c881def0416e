package io.memberlist.spring.internal.actuate;

import java.util.regex.Pattern;

/**
 * Recognizes the properties that may hold encryption keys: {@code memberlist.secret-key} and all
 * under {@code memberlist.encryption}, also when spelt as environment variables.
 */
final class SecretNames {

  private static final Pattern SECRET =
      Pattern.compile("memberlist[._](secret[-_]?key|encryption[._].*)", Pattern.CASE_INSENSITIVE);

  private SecretNames() {}

  static boolean matches(String name) {
    return SECRET.matcher(name).matches();
  }
}
