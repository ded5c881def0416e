package io.memberlist.spring.internal.config;

import io.memberlist.ConfigException.Violation;
import java.util.regex.Pattern;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;

/** Translates the core's setting names into property names. */
public final class PropertyNames {

  /** Matches camel-case words, which in the core's violation messages are setting names. */
  private static final Pattern SETTING = Pattern.compile("\\b[a-z]+([A-Z][a-z]+)+\\b");

  private PropertyNames() {}

  /**
   * Returns a setting's property name, such as {@code memberlist.rejoin.forget-after} for {@code
   * rejoin.forgetAfter}.
   */
  public static String of(String setting) {
    return "memberlist." + DataObjectPropertyName.toDashedForm(setting);
  }

  /** Replaces the setting names in a violation with property names. */
  static Violation toPropertyViolation(Violation violation) {
    var reason = SETTING.matcher(violation.reason()).replaceAll(name -> of(name.group()));
    if (violation.field().equals("advertiseAddr")) {
      reason +=
          ". If the address is not known in advance, set"
              + " memberlist.advertise-network instead, such as 10.0.1.0/24 or eth1";
    }
    return new Violation(of(violation.field()), violation.value(), reason);
  }
}
