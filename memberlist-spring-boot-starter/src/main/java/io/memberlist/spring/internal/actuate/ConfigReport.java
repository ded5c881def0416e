package io.memberlist.spring.internal.actuate;

import io.memberlist.Config;
import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.MemberlistProperties;
import io.memberlist.spring.internal.actuate.OperationDescriptors.Configuration;
import io.memberlist.spring.internal.actuate.OperationDescriptors.Secret;
import io.memberlist.spring.internal.actuate.OperationDescriptors.Setting;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Objects;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.core.env.Environment;

/**
 * Reports the effective configuration and the source of each value, without the encryption keys.
 */
final class ConfigReport {

  private final Memberlist memberlist;

  // Transient, so that a JSON mapper that reads fields does not reach the encryption keys.
  private final transient MemberlistProperties properties;

  private final Environment environment;

  ConfigReport(Memberlist memberlist, MemberlistProperties properties, Environment environment) {
    this.memberlist = memberlist;
    this.properties = properties;
    this.environment = environment;
  }

  Configuration describe() {
    var settings = new LinkedHashMap<String, Object>();
    var preset = properties.getPreset();
    settings.put("preset", new Setting(preset.name().toLowerCase(Locale.ROOT), source("preset")));
    var presets = preset.builder().name("preset").build();
    for (var setting : Config.settings()) {
      var name = DataObjectPropertyName.toDashedForm(setting);
      if (!SecretNames.matches("memberlist." + name)) {
        settings.put(name, describe(setting, name, presets));
      }
    }
    var secret = properties.getSecretKey();
    settings.put("secret-key", new Secret(secret != null && !secret.isEmpty()));
    settings.put("encryption.keys", new Secret(!properties.getEncryption().getKeys().isEmpty()));
    return new Configuration(settings);
  }

  private Setting describe(String setting, String name, Config preset) {
    var value = memberlist.config().value(setting);
    var configured = properties.value(setting);
    var expected = configured == null ? preset.value(setting) : configured;
    // The default name and a port of 0 are resolved at startup, not by a customizer.
    boolean chosenAtStart =
        name.equals("name") && configured == null
            || name.equals("bind-port") && Objects.equals(configured, 0);
    boolean changed = !Objects.equals(value, expected) && !chosenAtStart;
    boolean none = "".equals(value) || name.equals("advertise-port") && Objects.equals(value, 0);
    return new Setting(
        none ? null : value instanceof Duration ? value.toString() : value,
        changed ? "customizer" : source(name));
  }

  private String source(String name) {
    return isSet(name) ? "property" : "preset";
  }

  private boolean isSet(String name) {
    var property = ConfigurationPropertyName.of("memberlist." + name);
    for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
      if (source.getConfigurationProperty(property) != null
          || source.containsDescendantOf(property) == ConfigurationPropertyState.PRESENT) {
        return true;
      }
    }
    return false;
  }
}
