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
   * @param cause the value of the meter's tag, such as {@code sender_failed}
   * @param reason a readable explanation, including the member concerned
   */
  public record Clear(Instant time, String cause, String reason) {}
}
