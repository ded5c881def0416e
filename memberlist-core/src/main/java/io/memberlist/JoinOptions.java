package io.memberlist;

/**
 * The {@code join} settings, which control what follows a join.
 *
 * @param resync whether a node tells the members directly that it has joined or is leaving, and
 *     exchanges its state with the seed once more shortly after a join, or repeatedly while its
 *     name is still reserved for another address; off in the presets
 */
public record JoinOptions(boolean resync) {

  /** Off. */
  public static final JoinOptions DEFAULT = Config.DEFAULTS.join();

  /** A copy with {@link #resync()} changed. */
  public JoinOptions withResync(boolean value) {
    return new JoinOptions(value);
  }
}
