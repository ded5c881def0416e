package io.memberlist.spring.internal.config;

import io.memberlist.ConfigException.Violation;
import io.memberlist.internal.text.SettingText;
import io.memberlist.spring.autoconfigure.MemberlistConnectionDetails;
import io.memberlist.spring.autoconfigure.MemberlistProperties;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connection details that are read from the properties. */
public final class PropertiesMemberlistConnectionDetails implements MemberlistConnectionDetails {

  /** The value of {@code memberlist.join.seeds} for an instance that joins nobody. */
  public static final String NO_SEEDS = "none";

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.join");

  private final MemberlistProperties properties;
  private final Supplier<List<String>> rawSeeds;
  private final Set<Violation> loggedOnce = ConcurrentHashMap.newKeySet();

  public PropertiesMemberlistConnectionDetails(
      MemberlistProperties properties, Supplier<List<String>> rawSeeds) {
    this.properties = properties;
    this.rawSeeds = rawSeeds;
  }

  /** Returns the seeds as they were written, so that a malformed one is reported by its index. */
  List<String> rawSeeds() {
    return rawSeeds.get();
  }

  /** Returns whether the seeds say that this is the only or the first instance. */
  public boolean saysNone() {
    return SettingText.seeds(rawSeeds()).stream().anyMatch(NO_SEEDS::equalsIgnoreCase);
  }

  /** Skips malformed seeds with a warning, provided that a usable one remains. */
  @Override
  public List<String> getSeeds() {
    var seeds =
        SettingText.seeds(properties.getJoin().getSeeds()).stream()
            .filter(seed -> !NO_SEEDS.equalsIgnoreCase(seed))
            .toList();
    var usable = seeds.stream().filter(PropertyChecks::isUsableSeed).toList();
    if (usable.isEmpty() || usable.size() == seeds.size()) {
      return seeds;
    }
    for (var violation : PropertyChecks.malformedSeeds(rawSeeds())) {
      if (loggedOnce.add(violation)) {
        log.warn(
            "Ignoring the seed {} = {}, which {}. Correct or remove it",
            violation.field(),
            violation.value(),
            violation.reason());
      }
    }
    return usable;
  }

  @Override
  public @Nullable String getLabel() {
    return properties.getLabel();
  }

  /** Lists {@code secret-key} first, because the first key becomes the primary. */
  @Override
  public List<String> getKeys() {
    var keys = new ArrayList<String>();
    var secret = properties.getSecretKey();
    if (secret != null && !secret.isEmpty()) {
      keys.add(secret);
    }
    properties.getEncryption().getKeys().stream()
        .filter(key -> !keys.contains(key))
        .forEach(keys::add);
    return keys;
  }

  @Override
  public String toString() {
    return "MemberlistConnectionDetails["
        + getSeeds().size()
        + " seeds, "
        + getKeys().size()
        + " keys]";
  }
}
