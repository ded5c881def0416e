package io.memberlist.spring.internal.config;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/** Tells whether an application runs in a test: with the test starter, or {@code standalone}. */
public final class TestMode {

  /** The test starter sets this to true, unless the test has switched it off with false. */
  public static final String ENABLED = "memberlist.test.enabled";

  /** The test starter sets this to true for an instance that joins no other instance. */
  public static final String ALONE = "memberlist.test.alone";

  /** A test sets this to use the application's addresses, port and seeds. */
  public static final String NETWORK = "memberlist.test.network";

  /** The number of simulated members, which the test starter sets for an in-memory cluster. */
  public static final String PEERS = "memberlist.test.peers";

  private static final String STANDALONE = "memberlist.standalone";

  private TestMode() {}

  /** Returns whether the test starter is active or {@code memberlist.standalone} is true. */
  public static boolean isOn(Environment environment) {
    return isSet(environment, STANDALONE) || isSet(environment, ENABLED);
  }

  /** Like {@link #isOn}, but also true in any {@code @SpringBootTest}. */
  public static boolean isOnOrOfSpringBoot(Environment environment) {
    return isOn(environment)
        || environment.containsProperty(
            "org.springframework.boot.test.context.SpringBootTestContextBootstrapper");
  }

  /** Is also true in any other test that JUnit runs. */
  public static boolean isAnyTest(Environment environment, @Nullable ClassLoader classes) {
    return isOnOrOfSpringBoot(environment)
        || ClassUtils.isPresent("org.junit.platform.launcher.Launcher", classes);
  }

  /** Returns whether the instance starts without waiting for others, which may still join later. */
  public static boolean startsAlone(Environment environment) {
    return isSet(environment, STANDALONE) || isSet(environment, ALONE);
  }

  /** Returns whether a test uses real sockets without having set {@link #NETWORK}. */
  public static boolean expectsLoopback(Environment environment) {
    return isSet(environment, ENABLED)
        && !isSet(environment, NETWORK)
        && !environment.containsProperty(PEERS);
  }

  /** Returns whether the test's cluster is in memory, where no other machine can reach it. */
  public static boolean isInMemory(Environment environment) {
    return isSet(environment, ENABLED) && environment.containsProperty(PEERS);
  }

  private static boolean isSet(Environment environment, String property) {
    return Binder.get(environment).bind(property, Boolean.class).orElseGet(() -> false);
  }
}
