package io.memberlist.spring.internal.config;

import io.memberlist.SettingText;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.origin.OriginLookup;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Warns at startup about settings that Boot accepts but that are probably mistakes: unknown {@code
 * memberlist} properties, durations without a unit, and unresolved placeholders.
 */
public final class PropertyAdvice {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.lifecycle");

  /** Variables that Kubernetes injects if the namespace has a service named memberlist. */
  private static final Pattern OF_KUBERNETES =
      Pattern.compile("memberlist_(.*_)?(service_(host|port.*)|port|port_\\d+_.*)");

  /** What {@code memberlist-spring-boot-starter-test} sets. */
  private static final String OF_TESTS = "memberlist.test.";

  private static final Pattern SMALL_NUMBER = Pattern.compile("0*[1-9]\\d{0,2}");

  /** Matches Spring's and Kubernetes' syntax. */
  private static final Pattern PLACEHOLDER =
      Pattern.compile("\\$(?:\\{([^:{}]+)}|\\(([\\w.-]+)\\))");

  private static final Pattern OTHER_PREFIX =
      Pattern.compile("spring\\.(cloud\\.)?(?=memberlist\\.)");

  /** Properties for which a small number of milliseconds is plausible. */
  private static final Set<String> SHORT =
      Set.of(
          "memberlist.gossip-interval",
          "memberlist.probe-interval",
          "memberlist.probe-timeout",
          "memberlist.join.retry.delay",
          "memberlist.join.retry.jitter");

  private final Environment environment;
  private final KnownProperties known;
  private final Set<String> said = new LinkedHashSet<>();

  private PropertyAdvice(Environment environment, KnownProperties known) {
    this.environment = environment;
    this.known = known;
  }

  /** Logs one line per finding. */
  public static void log(Environment environment) {
    try {
      var known = KnownProperties.ofStarter();
      if (environment instanceof ConfigurableEnvironment all && !known.isEmpty()) {
        new PropertyAdvice(environment, known).check(all);
      }
    } catch (IOException e) {
      log.debug("Could not read the configuration metadata; skipping the property checks", e);
    }
  }

  private void check(ConfigurableEnvironment all) throws IOException {
    for (var source : all.getPropertySources()) {
      if (source instanceof EnumerablePropertySource<?> enumerable) {
        for (var name : enumerable.getPropertyNames()) {
          check(enumerable, name);
        }
      }
    }
  }

  private void check(PropertySource<?> source, String name) throws IOException {
    boolean variable = source instanceof SystemEnvironmentPropertySource && name.indexOf('.') < 0;
    var folded = name.toLowerCase(Locale.ROOT);
    var prefix = OTHER_PREFIX.matcher(folded);
    if (prefix.lookingAt()) {
      unknown(source, name, known.near(name.substring(prefix.end()), false));
      return;
    }
    if (!folded.startsWith(variable ? "memberlist_" : "memberlist.")
        || folded.startsWith(OF_TESTS)
        || variable && OF_KUBERNETES.matcher(folded).matches() && !isPort(source, name)) {
      return;
    }
    var property = known.find(name, variable);
    if (property == null) {
      unknown(source, name, variable);
      return;
    }
    placeholder(source, name);
    if (known.isDuration(property)) {
      duration(source, name, property);
    } else if (property.equals("memberlist.label")) {
      label(source, name);
    } else if (property.equals("memberlist.cidrs-allowed")) {
      networks(source, name);
    }
  }

  /** Kubernetes has a URL in {@code MEMBERLIST_PORT}. */
  private static boolean isPort(PropertySource<?> source, String name) {
    return name.equalsIgnoreCase("memberlist_port")
        && String.valueOf(source.getProperty(name)).matches("\\d+");
  }

  private void unknown(PropertySource<?> source, String name, boolean variable) throws IOException {
    var near = known.near(name, variable);
    if (variable && near.isEmpty() // anybody's
        || known.isGroup(name) // without anything in it
        || KnownProperties.ofAll().find(name, variable) != null) {
      return;
    }
    unknown(source, name, near);
  }

  private void unknown(PropertySource<?> source, String name, List<String> near) {
    if (said.add(name)) {
      log.warn(
          "Unknown property {}, set in {}{}",
          name,
          place(source, name),
          near.isEmpty() ? "" : "; did you mean " + String.join(" or ", near) + "?");
    }
  }

  /** An unresolved placeholder gives every instance the same name or label. */
  private void placeholder(PropertySource<?> source, String name) {
    var open = PLACEHOLDER.matcher(text(source, name));
    if (open.find() && said.add(name)) {
      log.warn(
          "{} contains the unresolved placeholder {}; is {} defined and exported? (set in {})",
          name,
          open.group(),
          open.group(1) != null ? open.group(1) : open.group(2),
          place(source, name));
    }
  }

  private void duration(PropertySource<?> source, String name, String property) {
    var text = text(source, name).strip();
    if (SMALL_NUMBER.matcher(text).matches() && !SHORT.contains(property) && said.add(property)) {
      log.warn(
          "{} = {} means {} milliseconds; write {}s for seconds (set in {})",
          property,
          text,
          text,
          text,
          place(source, name));
    }
  }

  /** Other implementations may keep the whitespace and end up in a different cluster. */
  private void label(PropertySource<?> source, String name) {
    var text = text(source, name);
    var plain = SettingText.plain(text);
    if (!plain.equals(text) && said.add(name)) {
      log.info(
          "memberlist.label is \"{}\" after removing the surrounding whitespace or quotes from the"
              + " value in {}",
          plain,
          place(source, name));
    }
  }

  /** An empty value probably comes from an unset variable. */
  private void networks(PropertySource<?> source, String name) {
    if (text(source, name).isBlank() && said.add(name)) {
      log.warn(
          "memberlist.cidrs-allowed is set but empty, so members from any network are accepted (set"
              + " in {})",
          place(source, name));
    }
  }

  /** {@link Environment#getProperty} fails if a placeholder has no value. */
  private String text(PropertySource<?> source, String name) {
    return environment.resolvePlaceholders(String.valueOf(source.getProperty(name)));
  }

  private static String place(PropertySource<?> source, String name) {
    var origin = OriginLookup.getOrigin(source, name);
    return origin != null ? origin.toString() : source.getName();
  }
}
