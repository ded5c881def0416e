package io.memberlist.twins.runner;

/** What happens to three instances, in this order. A single instance only starts and ends. */
public enum Phase {
  /** All start together. */
  START,
  /** Nothing happens, so that each instance takes a turn. */
  CALM,
  /** One after another, a new instance starts and the oldest stops. */
  ROLLING_RESTART,
  /** The oldest crashes, and is replaced. */
  KILL,
  /** The oldest stands still for 2.2 s, while a user acts on another. */
  PAUSE,
  /** One stops right after a user's action, or during scheduled work, which then takes 25 s. */
  STOP_DURING_WORK,
  /** If the program has one, an instance that cannot join runs beside the others for minutes. */
  STRAY,
  /** All stop. */
  END
}
