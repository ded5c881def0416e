package io.memberlist.spring.internal.overview;

import io.memberlist.spring.internal.status.CacheStatus;
import io.memberlist.spring.internal.status.EventBacklog;
import io.memberlist.spring.internal.status.JobStatus;
import java.time.Instant;
import java.util.List;
import java.util.Map;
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
 * @param owners the owners of the requested key; empty if the instance does not use ownership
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
    List<Owner> owners,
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

  /** Returns a copy marked as truncated, with at most {@code entries} of each kind. */
  InstanceReport limitedTo(int entries) {
    var fewer = new TreeMap<String, String>();
    settings.keySet().stream().limit(entries).forEach(name -> fewer.put(name, settings.get(name)));
    return new InstanceReport(
        version,
        library,
        events,
        problems.stream().limit(entries).toList(),
        jobs.stream().limit(entries).toList(),
        caches.stream().limit(entries).toList(),
        fewer,
        owners.stream().limit(entries).toList(),
        true);
  }
}
