package io.memberlist.spring.internal.status;

import java.time.Instant;
import java.util.List;

/**
 * A shared cache on one instance.
 *
 * @param clears the latest clears caused by possibly missed evictions, newest first
 */
public record CacheStatus(String name, List<Clear> clears) {

  /**
   * One clear of the whole cache.
   *
   * @param cause why evictions may have been missed, as in the metrics' {@code cause} tag, such as
   *     {@code sender_failed}
   * @param reason a readable explanation, which may name a member
   */
  public record Clear(Instant time, String cause, String reason) {}
}
