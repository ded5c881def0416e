package io.memberlist.spring.autoconfigure.actuate;

import java.util.regex.Pattern;

/**
 * Recognizes the names of properties that hold encryption keys, including their environment
 * variables.
 */
final class SecretNames {

  private static final Pattern SECRET =
      Pattern.compile("memberlist[._](secret[-_]?key|encryption[._].*)", Pattern.CASE_INSENSITIVE);

  private SecretNames() {}

  static boolean matches(String name) {
    return SECRET.matcher(name).matches();
  }
}
