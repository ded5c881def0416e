package io.memberlist.internal.node;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The progress of joining a cluster, intended for display. */
public interface JoinProgress {

  /** Returns the addresses to try, as configured. */
  List<String> seeds();

  /** Returns whether one of this node's join attempts has succeeded since it started. */
  boolean joined();

  /** Returns the number of join attempts since startup. */
  int attempts();

  /** Returns the reasons for the last failed attempt, by seed; empty if none has failed. */
  Map<String, String> failures();

  /** Returns when the next attempt is due; null if none is. */
  @Nullable Instant nextAttempt();
}
