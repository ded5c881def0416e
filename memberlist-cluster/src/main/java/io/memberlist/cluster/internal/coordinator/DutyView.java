package io.memberlist.cluster.internal.coordinator;

import org.jspecify.annotations.Nullable;

/** The state of a duty as its due times last saw it, with what they must remember of its past. */
final class DutyView {

  private Phase phase = Phase.STARTING;
  private @Nullable Peer holder;

  /** Whether a hand-over has taken place since the last {@link #enter}. */
  private boolean handedOver;

  /** Whether the duty has had an unusually long vacancy since the node started. */
  private boolean wasLongVacant;

  /** When a peer last held the duty, in milliseconds since 1970. */
  private long elsewhereAt = Long.MIN_VALUE;

  /**
   * What a move to the next phase means for the due times.
   *
   * @param steppedUp whether this instance has just become the holder
   * @param handOverBegan whether a hand-over has just begun, and perhaps ended
   * @param starting whether this instance had not seen a holder before the move or after it. A
   *     hand-over that expires can return it to that phase.
   * @param unheld whether nobody was the holder before the move, and no peer is now. A peer that
   *     has gone unheard may then have run something.
   * @param onlyLatest why all but the latest due time of each job are skipped; null to keep all
   */
  record Move(
      boolean steppedUp,
      boolean handOverBegan,
      boolean starting,
      boolean unheld,
      @Nullable SkipReason onlyLatest) {}

  /**
   * Moves to the next phase, which may be the same.
   *
   * @param longVacant whether there has been no holder for unusually long. Until then, a starting
   *     instance keeps its backlog, and expects to learn that a peer has run it.
   */
  Move enter(Phase next, boolean longVacant) {
    wasLongVacant |= longVacant;
    var move =
        new Move(
            next == Phase.HERE && phase != Phase.HERE,
            handedOver || (next == Phase.HAND_OVER && phase != Phase.HAND_OVER),
            phase == Phase.STARTING || next == Phase.STARTING,
            next != Phase.ELSEWHERE && phase != Phase.ELSEWHERE && phase != Phase.HERE,
            whyOnlyTheLatest(next, longVacant));
    phase = next;
    handedOver = false;
    return move;
  }

  private @Nullable SkipReason whyOnlyTheLatest(Phase next, boolean longVacant) {
    return switch (next) {
      case HERE -> {
        if (phase == Phase.HERE || phase == Phase.HAND_OVER || handedOver) {
          yield null;
        }
        yield isOrdinaryStart() ? SkipReason.STARTING : SkipReason.NO_COORDINATOR;
      }
      case VACANT, CUT_OFF -> SkipReason.NO_COORDINATOR;
      case STARTING -> longVacant ? SkipReason.NO_COORDINATOR : null;
      case ELSEWHERE, HAND_OVER -> null;
    };
  }

  /** Notes a hand-over, which can begin and end between two moves. It does not end a vacancy. */
  void handedOver() {
    handedOver = phase != Phase.VACANT;
  }

  void heldBy(@Nullable Peer other, long millis) {
    holder = other;
    elsewhereAt = other != null ? millis : elsewhereAt;
  }

  void reset() {
    wasLongVacant = false;
    phase = Phase.STARTING;
  }

  Phase phase() {
    return phase;
  }

  /** Returns the peer that holds the duty or is giving it up. */
  @Nullable Peer holder() {
    return holder;
  }

  boolean isOrdinaryStart() {
    return phase == Phase.STARTING && !wasLongVacant;
  }

  /** Returns whether a peer has held the duty at or after the given time of day. */
  boolean wasElsewhereSince(long millis) {
    return millis <= elsewhereAt;
  }
}
