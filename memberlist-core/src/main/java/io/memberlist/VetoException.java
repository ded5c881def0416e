package io.memberlist;

import org.jspecify.annotations.Nullable;

/** Thrown by an {@link AliveDelegate} or {@link MergeDelegate} to reject a node or a join. */
public final class VetoException extends MemberlistException {
  private static final long serialVersionUID = 1L;

  private final @Nullable String vetoedBy;

  /** Creates an exception with the given reason. */
  public VetoException(String message) {
    this(message, null);
  }

  /** Creates an exception with the given reason and the name of the vetoing party. */
  public VetoException(String message, @Nullable String vetoedBy) {
    super(message);
    this.vetoedBy = vetoedBy;
  }

  /** Returns the name of the vetoing party, or null if none was given. */
  public @Nullable String vetoedBy() {
    return vetoedBy;
  }
}
