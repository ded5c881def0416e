package io.memberlist.cluster.internal.ownership;

import io.memberlist.Node;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import java.util.function.BiPredicate;

/**
 * The validated settings for key ownership.
 *
 * @param takeoverDelay how long an instance waits before it owns a newly assigned key or shard
 * @param minMembers how many instances, including this one, must be reachable for it to own keys
 * @param candidates tests whether a member may be running the application with the given name
 */
public record OwnershipSettings(
    String application,
    Duration takeoverDelay,
    int minMembers,
    BiPredicate<String, Node> candidates) {

  static final int LONGEST_APPLICATION = 512;

  /** Checks the settings, and puts the name of the application into lower case. */
  public OwnershipSettings {
    application = applicationName(application);
    if (takeoverDelay.isNegative() || takeoverDelay.compareTo(Duration.ofDays(1)) > 0) {
      throw new IllegalArgumentException(
          "takeoverDelay is " + takeoverDelay + ", but must be between zero and one day");
    }
    if (minMembers < 1) {
      throw new IllegalArgumentException(
          "minMembers is " + minMembers + ", but must be at least 1");
    }
  }

  static String applicationName(String name) {
    var lower = Objects.requireNonNull(name, "The application is null").toLowerCase(Locale.ROOT);
    if (lower.length() > LONGEST_APPLICATION) {
      throw new IllegalArgumentException(
          "The name of the application has %s characters, but may have at most %s"
              .formatted(lower.length(), LONGEST_APPLICATION));
    }
    return lower;
  }
}
