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
 * What one instance says about itself.
 *
 * @param version the application's; null without build information
 * @param library the version of this library
 * @param events null if the instance receives no cluster events
 * @param jobs those that wait, run or have failed first
 * @param caches the most recently cleared first
 * @param owners of the key that was asked for; empty if the instance does not use ownership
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

  /** A problem, whose code is text because a newer version may have further ones. */
  record Trouble(String code, String text, Instant since) {}

  /**
   * The owner of a key, or of its shard.
   *
   * @param shards the name of the shards; null for the key itself
   * @param instance null if no instance is ready
   */
  record Owner(@Nullable String shards, int shard, @Nullable String instance) {}

  /** Returns a report with at most so many entries of each kind. */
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
