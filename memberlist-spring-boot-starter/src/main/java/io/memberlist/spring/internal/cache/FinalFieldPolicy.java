package io.memberlist.spring.internal.cache;

import java.lang.invoke.MethodHandles;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Describes how the JVM reacts when the starter sets a final field by reflection.
 *
 * @param allowsSilently whether the JVM is known to allow it without a warning
 * @param canSet tests whether a field can be set at all, which may itself trigger the warning
 */
record FinalFieldPolicy(boolean allowsSilently, Predicate<Field> canSet) {

  private static final int FIRST_JAVA_THAT_WARNS = 26;
  private static final String ENABLE = "--enable-final-field-mutation=";
  private static final String MODE = "--illegal-final-field-mutation=";
  private static final String MODULE =
      Objects.requireNonNullElse(FinalFieldPolicy.class.getModule().getName(), "ALL-UNNAMED");

  static final String REMEDY = "start Java with " + ENABLE + MODULE;

  static final FinalFieldPolicy OF_THIS_JVM =
      new FinalFieldPolicy(
          Runtime.version().feature() < FIRST_JAVA_THAT_WARNS || isAllowedBy(jvmOptions()),
          FinalFieldPolicy::hasSetter);

  /**
   * Returns whether the JVM options allow setting final fields. The options are parsed because
   * asking the JVM could itself trigger its warning.
   */
  static boolean isAllowedBy(List<String> options) {
    boolean enabled = false;
    boolean allowed = false;
    for (var option : options) {
      if (option.startsWith(ENABLE)) {
        enabled |= List.of(option.split("[=,]")).contains(MODULE);
      } else if (option.startsWith(MODE)) {
        allowed = option.equals(MODE + "allow");
      }
    }
    return enabled || allowed;
  }

  private static List<String> jvmOptions() {
    return ModuleLayer.boot().findModule("java.management").isPresent()
        ? ManagementFactory.getRuntimeMXBean().getInputArguments()
        : List.of();
  }

  private static boolean hasSetter(Field field) {
    try {
      MethodHandles.lookup().unreflectSetter(field);
      return true;
    } catch (IllegalAccessException e) {
      return false;
    }
  }
}
