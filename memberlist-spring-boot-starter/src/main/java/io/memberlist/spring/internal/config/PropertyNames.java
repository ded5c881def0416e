package io.memberlist.spring.internal.config;

import io.memberlist.ConfigException.Violation;
import java.util.regex.Pattern;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;

/**
 * Settings of the core under their names as properties: what the core says, in the user's words.
 */
public final class PropertyNames {

  /** Names of settings that are no words of a sentence. */
  private static final Pattern SETTING = Pattern.compile("\\b[a-z]+([A-Z][a-z]+)+\\b");

  private PropertyNames() {}

  /** {@code rejoin.forgetAfter} is {@code memberlist.rejoin.forget-after}. */
  public static String of(String setting) {
    return "memberlist." + DataObjectPropertyName.toDashedForm(setting);
  }

  /** A violation of a setting as one of the property. */
  public static Violation toPropertyViolation(Violation violation) {
    var reason = SETTING.matcher(violation.reason()).replaceAll(name -> of(name.group()));
    return new Violation(of(violation.field()), violation.value(), reason);
  }
}
