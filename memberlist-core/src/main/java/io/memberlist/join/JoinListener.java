package io.memberlist.join;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Listener for the attempts of a {@link RetryingJoin}. It is called on the joining thread. */
public interface JoinListener {

  /**
   * Called once, when the node knows enough other members.
   *
   * @param attempt the number of the attempt, counted from 1
   * @param answered how many other nodes answered it; 0 if they joined this node instead
   */
  default void onJoined(int attempt, int answered) {}

  /**
   * Called after each failed attempt.
   *
   * @param attempt the number of the attempt, counted from 1
   * @param pause the time until the next attempt, or null if this was the last
   */
  default void onFailure(int attempt, JoinFailure failure, @Nullable Duration pause) {}
}
