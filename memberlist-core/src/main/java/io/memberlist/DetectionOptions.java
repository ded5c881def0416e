package io.memberlist;

/**
 * The {@code detection} settings: additions to failure detection, which are off in the presets.
 *
 * @param crashEvidence whether a node is dead at once if it closes its standing connection, refuses
 *     a new one and answers no direct or indirect ping
 * @param livingAccusers whether a suspicion waits only for confirmations that living nodes can
 *     give. In a small cluster, this shortens the pause or outage that a member survives
 * @param promptRefutation whether a node that is suspected or taken for dead is told so as soon as
 *     it sends anything, and a node that repeats a refuted accusation is told the refutation
 */
public record DetectionOptions(
    boolean crashEvidence, boolean livingAccusers, boolean promptRefutation) {

  /** All off. */
  public static final DetectionOptions DEFAULT = Config.DEFAULTS.detection();

  /** A copy with {@link #crashEvidence()} changed. */
  public DetectionOptions withCrashEvidence(boolean value) {
    return new DetectionOptions(value, livingAccusers, promptRefutation);
  }

  /** A copy with {@link #livingAccusers()} changed. */
  public DetectionOptions withLivingAccusers(boolean value) {
    return new DetectionOptions(crashEvidence, value, promptRefutation);
  }

  /** A copy with {@link #promptRefutation()} changed. */
  public DetectionOptions withPromptRefutation(boolean value) {
    return new DetectionOptions(crashEvidence, livingAccusers, value);
  }
}
