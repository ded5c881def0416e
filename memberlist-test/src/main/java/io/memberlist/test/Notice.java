package io.memberlist.test;

import io.memberlist.Node;
import java.time.Duration;
import java.util.Locale;

/**
 * A membership event that a node reported to its application.
 *
 * @param at time since the start of the cluster; virtual time in a virtual one
 * @param observer name of the node that reported it
 * @param kind what happened
 * @param subject the member after the event
 */
public record Notice(Duration at, String observer, Kind kind, Node subject) {

  /** What can happen to a member. */
  public enum Kind {
    /** The member joined or returned. */
    JOINED,
    /** The node left gracefully. */
    LEFT,
    /** The member was declared dead. */
    FAILED,
    /** The member's metadata or versions changed, or the address of a local node that is alone. */
    UPDATED,
    /** Other nodes could not reach the member. */
    SUSPECTED,
    /** The member was suspected but turned out to be alive. */
    RECOVERED,
    /** The member's record was removed. */
    REAPED
  }

  /** Returns a string such as {@code 1.250 s: node-1 saw node-2 FAILED}. */
  @Override
  public String toString() {
    return String.format(
        Locale.ROOT, "%.3f s: %s saw %s %s", at.toNanos() / 1e9, observer, subject.name(), kind);
  }
}
