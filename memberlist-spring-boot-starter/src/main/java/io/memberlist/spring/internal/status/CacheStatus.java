package io.memberlist.spring.internal.status;

import java.time.Instant;
import java.util.List;

/**
 * A shared cache on one instance.
 *
 * @param clears the latest clears that the cluster caused, the newest first
 */
public record CacheStatus(String name, List<Clear> clears) {

  /**
   * One clear.
   *
   * @param cause as in the tag of the meter, such as {@code sender_failed}
   * @param reason the cause in words, with the member that it concerns
   */
  public record Clear(Instant time, String cause, String reason) {}
}
