package io.memberlist.spring.internal.config;

import io.memberlist.internal.text.SettingText;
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

/**
 * Warns at startup about settings that Boot accepts but that are probably mistakes, such as unknown
 * {@code memberlist} properties, lists for a single value, durations without a unit, and unresolved
 * placeholders.
 */
public final class PropertyAdvice {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.lifecycle");

  /** Variables that Kubernetes injects if the namespace has a service named memberlist. */
  private static final Pattern KUBERNETES_VARIABLE =
      Pattern.compile("memberlist_(.*_)?(service_(host|port.*)|port|port_\\d+_.*)");

  /** The prefix of properties that {@code memberlist-spring-boot-starter-test} sets. */
  private static final String TEST_PREFIX = "memberlist.test.";

  private static final Pattern SMALL_NUMBER = Pattern.compile("0*[1-9]\\d{0,2}");

  /** Matches the index of a list's first entry, in a property or an environment variable. */
  private static final Pattern FIRST_ENTRY = Pattern.compile("\\[0]|_0_?$");

  /** Matches placeholders in Spring's and in Kubernetes' syntax. */
  static final Pattern PLACEHOLDER = Pattern.compile("\\$(?:\\{([^:{}]+)}|\\(([\\w.-]+)\\))");

  private static final Pattern WRONG_PREFIX =
      Pattern.compile("spring\\.(cloud\\.)?(?=memberlist\\.)");

  /** Properties for which tens or hundreds of milliseconds are plausible. */
  private static final Set<String> SUBSECOND_PROPERTIES =
      Set.of(
          "memberlist.gossip-interval",
          "memberlist.probe-interval",
          "memberlist.probe-timeout",
          "memberlist.join.retry.delay",
          "memberlist.join.retry.jitter");

  /**
   * The properties for encryption keys. They get no placeholder warning, because an unresolved
   * placeholder in them fails startup, or is expected in a test.
   */
  private static final Set<String> KEY_PROPERTIES =
      Set.of("memberlist.secret-key", "memberlist.encryption.keys");

  private final Environment environment;
  private final KnownProperties known;
  private final ValuesInEffect inEffect;
  private final Set<String> loggedOnce = new LinkedHashSet<>();

  private PropertyAdvice(ConfigurableEnvironment environment, KnownProperties known) {
    this.environment = environment;
    this.known = known;
    inEffect = new ValuesInEffect(environment.getPropertySources(), known);
  }

  /** Logs one line per finding. */
  public static void log(Environment environment) {
    try {
      var known = KnownProperties.ofStarter();
      if (environment instanceof ConfigurableEnvironment configurable && !known.isEmpty()) {
        new PropertyAdvice(configurable, known).check(configurable);
      }
    } catch (IOException e) {
      log.debug("Could not read the configuration metadata; skipping the property checks", e);
    }
  }

  private void check(ConfigurableEnvironment configurable) throws IOException {
    for (var source : configurable.getPropertySources()) {
      if (source instanceof EnumerablePropertySource<?> enumerable) {
        for (var name : enumerable.getPropertyNames()) {
          check(enumerable, name);
        }
      }
    }
  }

  private void check(PropertySource<?> source, String name) throws IOException {
    boolean environmentVariable = ValuesInEffect.isVariable(source, name);
    var lowerCase = name.toLowerCase(Locale.ROOT);
    var prefix = WRONG_PREFIX.matcher(lowerCase);
    if (prefix.lookingAt()) {
      warnUnknown(source, name, known.suggestions(name.substring(prefix.end()), false));
      return;
    }
    checkSpaceBeforeKey(source, name);
    if (!lowerCase.startsWith(environmentVariable ? "memberlist_" : "memberlist.")
        || lowerCase.startsWith(TEST_PREFIX)
        || environmentVariable
            && KUBERNETES_VARIABLE.matcher(lowerCase).matches()
            && !isPort(source, name)) {
      return;
    }
    var property = inEffect.propertyOf(source, name);
    if (property == null) {
      warnUnknown(source, name, environmentVariable);
      return;
    }
    if (!known.takesSeveral(property)) {
      checkSingleValue(source, name, property);
    }
    if (inEffect.isOverridden(source, name, property)) {
      return;
    }
    if (!KEY_PROPERTIES.contains(property)) {
      checkPlaceholder(source, name, property);
    }
    if (known.isDuration(property)) {
      checkDuration(source, name, property);
    } else if (property.equals("memberlist.label")) {
      checkLabel(source, name);
    } else if (property.equals("memberlist.cidrs-allowed")) {
      checkAllowedNetworks(source, name);
    }
  }

  /**
   * Returns whether this is {@code MEMBERLIST_PORT} set to a number. Kubernetes sets that variable
   * to a URL, so a number comes from the user.
   */
  private static boolean isPort(PropertySource<?> source, String name) {
    return name.equalsIgnoreCase("memberlist_port")
        && String.valueOf(source.getProperty(name)).matches("\\d+");
  }

  private void warnUnknown(PropertySource<?> source, String name, boolean environmentVariable)
      throws IOException {
    var suggestions = known.suggestions(KeyLookalikes.beforeValue(name), environmentVariable);
    boolean group = known.isGroup(name);
    if (group && known.find(name + ".enabled", false) != null) {
      suggestions = List.of(name + ".enabled");
    }
    // Don't warn about another program's variable, an empty section or another library's property.
    if (environmentVariable
            && suggestions.isEmpty()
            && !KeyLookalikes.isName(name)
            && !looksLikeKey(source, name)
        || group && List.of("", "{}", "[]", "null").contains(value(source, name)) // YAML section
        || KnownProperties.ofAll().find(name, environmentVariable) != null) {
      return;
    }
    warnUnknown(source, name, suggestions);
  }

  private void warnUnknown(PropertySource<?> source, String name, List<String> suggestions) {
    if (inEffect.isReferredTo(source, name) || !loggedOnce.add(name)) {
      return;
    }
    if (looksLikeKey(source, name)) {
      log.warn(
          "Unknown property {}, set in {}, looks like a key, but traffic is not encrypted with it;"
              + " did you mean {}?",
          KeyLookalikes.masked(name),
          origin(source, name),
          suggestions.isEmpty() || !suggestions.stream().allMatch(KeyLookalikes::isName)
              ? "memberlist.secret-key"
              : String.join(" or ", suggestions));
    } else {
      log.warn(
          "Unknown property {}, set in {}{}",
          KeyLookalikes.masked(name),
          origin(source, name),
          suggestions.isEmpty() ? "" : "; did you mean " + String.join(" or ", suggestions) + "?");
    }
  }

  /**
   * Returns whether the value is a key, or has slipped into the name. Unless the name suggests a
   * key too, a value counts only with base64 padding, or too many ordinary words would match.
   */
  private boolean looksLikeKey(PropertySource<?> source, String name) {
    return KeyLookalikes.hasKeyInName(name)
        || KeyLookalikes.keysIn(value(source, name)).stream()
            .anyMatch(key -> key.endsWith("=") || KeyLookalikes.isName(name));
  }

  private static void checkSpaceBeforeKey(PropertySource<?> source, String name) {
    if (name.equals("memberlist")
        && String.valueOf(source.getProperty(name)).matches("(?i)secret.?key[:=].+")) {
      log.warn(
          "Traffic is not encrypted with the key in {}, which YAML reads as the value of memberlist;"
              + " put a colon and a space after secret-key",
          origin(source, name));
    }
  }

  private void checkSingleValue(PropertySource<?> source, String name, String property) {
    var entry = FIRST_ENTRY.matcher(name);
    if (entry.find() && !inEffect.isReferredTo(source, name) && loggedOnce.add(property + "[0]")) {
      log.warn(
          "{} takes one value, so the list in {} is ignored; give a single value instead",
          name.substring(0, entry.start()),
          origin(source, name));
    }
  }

  /** Warns of an unresolved placeholder, which Spring keeps as literal text. */
  private void checkPlaceholder(PropertySource<?> source, String name, String property) {
    var unresolved = PLACEHOLDER.matcher(value(source, name));
    if (unresolved.find() && loggedOnce.add(name)) {
      log.warn(
          "{} contains the unresolved placeholder {}{}; is {} defined and exported? (set in {})",
          name,
          unresolved.group(),
          property.equals("memberlist.name") ? ", so the default name is used" : "",
          unresolved.group(1) != null ? unresolved.group(1) : unresolved.group(2),
          origin(source, name));
    }
  }

  private void checkDuration(PropertySource<?> source, String name, String property) {
    var text = value(source, name).strip();
    if (SMALL_NUMBER.matcher(text).matches()
        && (text.length() == 1 || !SUBSECOND_PROPERTIES.contains(property))
        && loggedOnce.add(property)) {
      log.warn(
          "{} = {} means {} milliseconds; write {}s for seconds (set in {})",
          property,
          text,
          text,
          text,
          origin(source, name));
    }
  }

  /**
   * Logs if whitespace or quotes were stripped from the label. Other memberlist implementations may
   * keep them, and their nodes would then form a separate cluster.
   */
  private void checkLabel(PropertySource<?> source, String name) {
    var text = value(source, name);
    var plain = SettingText.plain(text);
    if (!plain.equals(text) && loggedOnce.add(name)) {
      log.info(
          "memberlist.label is \"{}\" after removing the surrounding whitespace or quotes from the"
              + " value in {}",
          plain,
          origin(source, name));
    }
  }

  /** Warns if {@code cidrs-allowed} is empty, which probably comes from an unset variable. */
  private void checkAllowedNetworks(PropertySource<?> source, String name) {
    if (value(source, name).isBlank() && loggedOnce.add(name)) {
      log.warn(
          "memberlist.cidrs-allowed is set but empty, so members from any network are accepted (set"
              + " in {})",
          origin(source, name));
    }
  }

  /**
   * Returns the value with placeholders resolved where possible. {@link Environment#getProperty}
   * would throw for an unresolved one.
   */
  private String value(PropertySource<?> source, String name) {
    return environment.resolvePlaceholders(String.valueOf(source.getProperty(name)));
  }

  private static String origin(PropertySource<?> source, String name) {
    var origin = OriginLookup.getOrigin(source, name);
    // Mask the name, which may contain a key and is repeated in an environment variable's origin.
    return origin != null
        ? origin.toString().replace(name, KeyLookalikes.masked(name))
        : source.getName();
  }
}
