package io.memberlist;

/**
 * Group {@code join}: what follows a join.
 *
 * @param resync whether a node that has joined announces itself to the members directly, and
 *     exchanges its state with the seed once more a little later; off in the presets
 */
public record JoinOptions(boolean resync) {

  /** Off. */
  public static final JoinOptions DEFAULT = Config.DEFAULTS.join();

  /** A copy with {@link #resync()} changed. */
  public JoinOptions withResync(boolean value) {
    return new JoinOptions(value);
  }
}
