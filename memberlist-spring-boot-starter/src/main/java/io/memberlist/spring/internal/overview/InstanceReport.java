package io.memberlist.spring.internal.overview;

import io.memberlist.spring.internal.status.CacheStatus;
import io.memberlist.spring.internal.status.EventBacklog;
import io.memberlist.spring.internal.status.JobStatus;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The state that one instance reports about itself.
 *
 * @param version the application's version; null without build information
 * @param library the version of this library
 * @param events null if the instance receives no cluster events
 * @param jobs the jobs, with waiting, running and failed ones first
 * @param caches the shared caches, most recently cleared first
 * @param settings the settings that every version reports, so one that is absent is not set
 * @param furtherSettings those that another version may not know; one that is not set is empty
 * @param owners the owners of the requested key; empty if the instance does not use ownership
 * @param failures the failed members that the instance still expects
 * @param truncated whether entries were left out to bound the size
 */
record InstanceReport(
    @Nullable String version,
    String library,
    @Nullable EventBacklog events,
    List<Trouble> problems,
    List<JobStatus> jobs,
    List<CacheStatus> caches,
    Map<String, String> settings,
    Map<String, String> furtherSettings,
    List<Owner> owners,
    List<Failure> failures,
    boolean truncated) {

  /** A reported problem. Its code is a string, because newer versions may add codes. */
  record Trouble(String code, String text, Instant since) {}

  /**
   * The owner of a key, or of its shard.
   *
   * @param shards the name of the shard set; null for the key itself
   * @param instance null if no instance is ready
   */
  record Owner(@Nullable String shards, int shard, @Nullable String instance) {}

  /** Returns the value of a setting of either kind, if it is listed. */
  Optional<String> setting(String name) {
    return Optional.ofNullable(settings.getOrDefault(name, furtherSettings.get(name)));
  }

  /** Returns a copy marked as truncated, with at most {@code entries} of each kind. */
  InstanceReport limitedTo(int entries) {

    return new InstanceReport(
        version,
        library,
        events,
        problems.stream().limit(entries).toList(),
        jobs.stream().limit(entries).toList(),
        caches.stream().limit(entries).toList(),
        first(settings, entries),
        first(furtherSettings, entries),
        owners.stream().limit(entries).toList(),
        failures.stream().limit(entries).toList(),
        true);
  }

  private static Map<String, String> first(Map<String, String> settings, int entries) {
    var fewer = new TreeMap<String, String>();
    settings.keySet().stream().limit(entries).forEach(name -> fewer.put(name, settings.get(name)));
    return fewer;
  }
}
