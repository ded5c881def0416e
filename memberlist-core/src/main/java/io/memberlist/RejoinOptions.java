package io.memberlist;

import java.time.Duration;

/**
 * The {@code rejoin} settings. A running node can periodically try to reconnect to lost members and
 * seeds, which heals the cluster after a network partition.
 *
 * @param enabled whether to reconnect to lost members; false in the presets
 * @param interval the time between rounds, with 10% jitter
 * @param forgetAfter how long to keep trying after a member has failed
 */
public record RejoinOptions(boolean enabled, Duration interval, Duration forgetAfter) {

  /** The defaults: disabled, with a 30 s interval and lost members forgotten after 72 h. */
  public static final RejoinOptions DEFAULT = Config.DEFAULTS.rejoin();

  /** Returns a copy with {@link #enabled()} changed. */
  public RejoinOptions withEnabled(boolean value) {
    return new RejoinOptions(value, interval, forgetAfter);
  }

  /** Returns a copy with {@link #interval()} changed. */
  public RejoinOptions withInterval(Duration value) {
    return new RejoinOptions(enabled, value, forgetAfter);
  }

  /** Returns a copy with {@link #forgetAfter()} changed. */
  public RejoinOptions withForgetAfter(Duration value) {
    return new RejoinOptions(enabled, interval, value);
  }
}
