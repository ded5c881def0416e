package io.memberlist.spring.autoconfigure;

import io.memberlist.Config;
import io.memberlist.ConfigException.Violation;
import io.memberlist.SettingText;
import io.memberlist.spring.internal.config.Durations;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Validates the properties beyond what the core checks. */
final class PropertyChecks {

  private static final int LONGEST_NAME = 128;

  private PropertyChecks() {}

  /**
   * Returns every violation.
   *
   * @param config the configuration built from the properties, or null if the core rejected it
   */
  static List<Violation> check(MemberlistProperties properties, @Nullable Config config) {
    var wrong = new PropertyViolations("memberlist.");
    texts(properties, wrong);
    if (properties.getAdvertisePort() != null) {
      wrong.port("advertise-port", properties.getAdvertisePort());
    }
    if (config != null
        && !config.probeInterval().isZero()
        && config.probeTimeout().compareTo(config.probeInterval()) >= 0) {
      wrong.refuse(
          "probe-timeout",
          Durations.text(config.probeTimeout()),
          "must be below memberlist.probe-interval, which is "
              + Durations.text(config.probeInterval()));
    }
    var join = properties.getJoin();
    var retry = join.getRetry();
    wrong.positive("join.timeout", join.getTimeout());
    wrong.atLeast("join.min-seeds", join.getMinSeeds(), 0);
    wrong.positive("join.retry.delay", retry.getDelay());
    if (!(retry.getMultiplier() >= 1)) {
      wrong.refuse("join.retry.multiplier", retry.getMultiplier(), "must be at least 1");
    }
    if (retry.getMaxRetries() != null && retry.getMaxRetries() < 0) {
      wrong.refuse("join.retry.max-retries", retry.getMaxRetries(), "must be at least 0");
    }
    if (retry.getMaxDelay().compareTo(retry.getDelay()) < 0) {
      wrong.refuse(
          "join.retry.max-delay",
          Durations.text(retry.getMaxDelay()),
          "must not be below memberlist.join.retry.delay, which is "
              + Durations.text(retry.getDelay()));
    }
    wrong.notNegative("join.retry.jitter", retry.getJitter());
    var leave = properties.getLeave();
    var health = properties.getHealth();
    return wrong
        .atLeast("rejoin.interval", properties.getRejoin().getInterval(), Duration.ofSeconds(1))
        .notNegative("leave.timeout", leave.getTimeout())
        .notNegative("leave.propagation-delay", leave.getPropagationDelay())
        .atLeast("events.warn-queue-size", properties.getEvents().getWarnQueueSize(), 1)
        .atLeast("health.min-members", health.getMinMembers(), 1)
        .notNegative("health.settle-time", health.getSettleTime())
        .all();
  }

  private static void texts(MemberlistProperties properties, PropertyViolations wrong) {
    var name = properties.getName() == null ? "-" : properties.getName();
    int bytes = name.getBytes(StandardCharsets.UTF_8).length;
    if (name.isBlank()) {
      wrong.refuse("name", "'" + name + "'", "must not be blank");
    } else if (hasControls(name)) {
      wrong.refuse("name", "(hidden)", "must not contain control characters");
    } else if (bytes > LONGEST_NAME) {
      var possible = " bytes, at most " + LONGEST_NAME + " are allowed";
      wrong.refuse("name", name, "is too long: " + bytes + possible);
    }
    if (properties.getLabel() != null && hasControls(properties.getLabel())) {
      wrong.refuse("label", "(hidden)", "must not contain control characters");
    }
    var file = properties.getEncryption().getKeyringFile();
    var secret = properties.getSecretKey();
    boolean hasSecret = secret != null && !secret.isEmpty();
    if (file != null && (hasSecret || !properties.getEncryption().getKeys().isEmpty())) {
      wrong.refuse(
          "encryption.keyring-file",
          String.valueOf(file.getFilename()),
          "cannot be combined with memberlist.secret-key or memberlist.encryption.keys");
    }
  }

  private static boolean hasControls(String text) {
    return text.codePoints().anyMatch(Character::isISOControl);
  }

  /** Returns the malformed seeds if no usable one remains, since the node could then never join. */
  static List<Violation> seeds(List<String> texts) {
    return SettingText.seeds(texts).stream().anyMatch(PropertyChecks::isUsableSeed)
        ? List.of()
        : malformedSeeds(texts);
  }

  static boolean isUsableSeed(String seed) {
    return malformedSeeds(List.of(seed)).isEmpty();
  }

  /** Returns the seeds that can never work, each under its index in the list. */
  static List<Violation> malformedSeeds(List<String> texts) {
    var wrong = new PropertyViolations("memberlist.join.");
    for (int i = 0; i < texts.size(); i++) {
      for (var seed : SettingText.seeds(List.of(texts.get(i)))) {
        try {
          SettingText.checkSeed(seed);
        } catch (IllegalArgumentException e) {
          var reason = String.valueOf(e.getMessage()).replace("\"" + seed + "\" ", "");
          wrong.refuse("seeds[" + i + "]", seed, reason);
        }
      }
    }
    return wrong.all();
  }
}
