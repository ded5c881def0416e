package io.memberlist.research.experiment;

import io.memberlist.internal.core.Protocol;

/**
 * Selects the active features of Lifeguard, an extension of SWIM: the health score, suspicion
 * confirmations, and notifying the suspect ("buddy").
 */
public enum Lifeguard {
  NONE("none", false, false, false),
  PROBE("probe", true, false, false),
  SUSPICION("suspicion", false, true, false),
  BUDDY("buddy", false, false, true),
  ALL_BUT_BUDDY("all without buddy", true, true, false),
  ALL("all", true, true, true);

  private final String text;
  private final boolean awareness;
  private final boolean confirmations;
  private final boolean buddy;

  Lifeguard(String text, boolean awareness, boolean confirmations, boolean buddy) {
    this.text = text;
    this.awareness = awareness;
    this.confirmations = confirmations;
    this.buddy = buddy;
  }

  /** Returns the protocol options that enable these features. */
  public Protocol.Options options() {
    return new Protocol.Options(awareness, confirmations, buddy);
  }

  @Override
  public String toString() {
    return text;
  }
}
