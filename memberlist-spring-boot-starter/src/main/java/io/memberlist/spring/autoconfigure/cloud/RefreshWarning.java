package io.memberlist.spring.autoconfigure.cloud;

import static java.util.stream.Collectors.toMap;

import io.memberlist.Config;
import io.memberlist.Keyring;
import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.KeyringFile;
import io.memberlist.spring.autoconfigure.MemberlistProperties;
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
 * Names the keys and settings that a refresh has changed, since a running node keeps its own. It
 * compares values, because the event does not list a property whose placeholder has changed.
 */
final class RefreshWarning
    implements ApplicationListener<EnvironmentChangeEvent>, AopInfrastructureBean {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.lifecycle");

  private static final List<String> KEYS = List.of("secretKey", "encryption.keys");

  private final Memberlist memberlist;
  private final Environment environment;
  private final Map<String, String> atStartup;
  private Map<String, String> previous;

  /** Spring creates a lazy listener before it calls any, so the properties are not rebound yet. */
  RefreshWarning(Memberlist memberlist, MemberlistProperties properties, Environment environment) {
    this.memberlist = memberlist;
    this.environment = environment;
    atStartup = values(properties);
    previous = atStartup;
  }

  @Override
  public synchronized void onApplicationEvent(EnvironmentChangeEvent event) {
    var now = bind();
    var again = bind(); // A value with ${random.uuid} differs each time, without having changed.
    var keys = new TreeSet<String>();
    var settings = new TreeSet<String>();
    now.forEach(
        (name, value) -> {
          boolean changed = !value.equals(previous.get(name)) && value.equals(again.get(name));
          if (changed && !value.equals(atStartup.get(name)) && !isInUse(name, value)) {
            (KEYS.contains(name) ? keys : settings).add(PropertyNames.of(name));
          }
        });
    previous = now;
    if (event.getKeys() != null && event.getKeys().contains(KeyringFile.PROPERTY)) {
      keys.add(KeyringFile.PROPERTY); // A bound resource has no comparable text.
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
    } catch (BindException e) {
      return previous; // Spring Cloud reports this when it rebinds the properties.
    }
  }

  /** Takes the values as text, because rebinding changes a bean's lists in place. */
  private static Map<String, String> values(MemberlistProperties properties) {
    return Stream.concat(
            Config.settings().stream(), Stream.of("preset", "standalone", "encryption.keys"))
        .collect(toMap(name -> name, name -> String.valueOf(properties.value(name))));
  }

  /** After a change at run time, such as a key rotation, the properties only catch up. */
  private boolean isInUse(String name, String value) {
    var keys =
        memberlist.keyring().map(Keyring::keys).orElse(List.of()).stream()
            .map(Base64.getEncoder()::encodeToString)
            .toList();
    return switch (name) {
      case "secretKey" -> !keys.isEmpty() && keys.get(0).equals(value);
      case "encryption.keys" -> keys.toString().equals(value);
      default ->
          Config.settings().contains(name)
              && value.equals(String.valueOf(memberlist.config().value(name)));
    };
  }
}
