package io.memberlist.spring.internal.discovery;

import static java.util.stream.Collectors.toMap;

import io.memberlist.Config;
import io.memberlist.Keyring;
import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.MemberlistProperties;
import io.memberlist.spring.internal.config.KeyringFile;
import io.memberlist.spring.internal.config.PropertyNames;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.env.Environment;

/**
 * Warns if a refresh has changed encryption keys or settings, because a running node does not apply
 * them. It compares values, because the event does not list a property that changed only through a
 * placeholder.
 */
final class RefreshWarning
    implements ApplicationListener<EnvironmentChangeEvent>, AopInfrastructureBean {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.lifecycle");

  private static final List<String> KEYS = List.of("secretKey", "encryption.keys");

  private final Memberlist memberlist;
  private final Environment environment;
  private final Map<String, String> atStartup;
  private Map<String, String> previous;

  /**
   * Records the startup values. Although this bean is lazy, the properties have not been rebound
   * yet, because Spring creates all listeners of an event before it calls any.
   */
  RefreshWarning(Memberlist memberlist, MemberlistProperties properties, Environment environment) {
    this.memberlist = memberlist;
    this.environment = environment;
    atStartup = values(properties);
    previous = atStartup;
  }

  @Override
  public synchronized void onApplicationEvent(EnvironmentChangeEvent event) {
    var now = bind();
    // Bind twice to recognise values such as ${random.uuid}, which differ on every binding.
    var again = bind();
    var keys = new TreeSet<String>();
    var settings = new TreeSet<String>();
    now.forEach((name, value) -> {
      boolean changed = !value.equals(previous.get(name)) && value.equals(again.get(name));
      if (changed && !value.equals(atStartup.get(name)) && !isInUse(name, value)) {
        (KEYS.contains(name) ? keys : settings).add(PropertyNames.of(name));
      }
    });
    previous = now;
    if (event.getKeys() != null && event.getKeys().contains(KeyringFile.PROPERTY)) {
      keys.add(KeyringFile.PROPERTY); // A bound Resource cannot be compared as text.
    }
    if (!keys.isEmpty()) {
      log.warn(
          "A refresh has changed {}, but the node keeps its keys. Use key rotation to change them, or"
              + " the next instance that starts may be unable to join",
          keys);
    }
    if (!settings.isEmpty()) {
      log.warn(
          "A refresh has changed {}, but the node keeps its settings. Restart the application to"
              + " apply them",
          settings);
    }
  }

  private Map<String, String> bind() {
    try {
      return values(Binder.get(environment).bindOrCreate("memberlist", MemberlistProperties.class));
    } catch (BindException _) {
      return previous; // Spring Cloud reports the invalid value when it rebinds the properties.
    }
  }

  /** Returns the values as strings, because rebinding changes a bean's lists in place. */
  private static Map<String, String> values(MemberlistProperties properties) {
    return Stream.concat(
            Config.settings().stream(), Stream.of("preset", "standalone", "encryption.keys"))
        .collect(toMap(name -> name, name -> String.valueOf(properties.value(name))));
  }

  /**
   * Returns whether the node already uses the value, as when the properties are updated after a key
   * rotation.
   */
  private boolean isInUse(String name, String value) {
    var keys =
        memberlist.keyring().map(Keyring::keys).orElse(List.of()).stream()
            .map(Base64.getEncoder()::encodeToString)
            .toList();
    return switch (name) {
      case "secretKey" -> !keys.isEmpty() && keys.getFirst().equals(value);
      case "encryption.keys" -> keys.toString().equals(value);
      default ->
          Config.settings().contains(name)
              && value.equals(String.valueOf(memberlist.config().value(name)));
    };
  }
}
