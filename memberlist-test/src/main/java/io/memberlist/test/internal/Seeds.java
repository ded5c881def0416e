package io.memberlist.test.internal;

import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/** Chooses the random seed of a test run. */
public final class Seeds {

  /** The JVM or JUnit property that sets the seed to reproduce a run: {@value}. */
  public static final String PROPERTY = "memberlist.test.seed";

  private Seeds() {}

  /**
   * Returns the seed from the property if it is set, otherwise the given seed or a new one.
   *
   * @param property value of {@link #PROPERTY}, if it is set
   * @param given 0 for none
   * @throws IllegalArgumentException if the property is not a number
   */
  public static long choose(Optional<String> property, long given) {
    if (property.isPresent()) {
      return parse(property.get());
    }
    return given == 0 ? ThreadLocalRandom.current().nextLong(1, 1_000_000_000) : given;
  }

  private static long parse(String text) {
    try {
      return Long.parseLong(text.trim());
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(PROPERTY + " is not a number: \"" + text + '"', e);
    }
  }
}
