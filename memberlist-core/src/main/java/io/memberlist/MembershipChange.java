package io.memberlist;

/**
 * A change to a member of the cluster.
 *
 * @param kind what happened
 * @param node the member after the change
 */
public record MembershipChange(Kind kind, Node node) {

  /** The kinds of change, in the same order as in HashiCorp's memberlist. */
  public enum Kind {
    /** The member joined or returned. */
    JOIN,
    /** The member failed or left; its state indicates which. */
    LEAVE,
    /** The member's metadata or versions changed, or the address of a local node that is alone. */
    UPDATE
  }
}
