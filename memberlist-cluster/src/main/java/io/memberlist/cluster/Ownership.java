package io.memberlist.cluster;

import io.memberlist.Memberlist;

/**
 * Divides keys among the ready instances of one application, evenly, and so that a change moves
 * only the keys that must move.
 *
 * <p>An instance gives a key up at once, and takes one over after a delay. <b>No key has two owners
 * as long as no living member is declared dead and changes reach all instances within that
 * delay.</b> This is no lock: work that is running is not interrupted, and no data moves.
 */
public interface Ownership extends Owners {

  /**
   * Returns a builder for the ownership of a node. A node can have one at a time.
   *
   * @param application the name that all instances share; case is ignored
   */
  static ManagedOwnership.Builder builder(Memberlist node, String application) {
    return new ManagedOwnership.Builder(node, application);
  }

  /**
   * Returns whether this instance owns the key now. It allocates nothing, so ask before each piece
   * of work instead of keeping the answer.
   *
   * <p>An instance owns nothing until shortly after it has become ready. In Spring Boot, the answer
   * is therefore false in a runner, at {@code ApplicationReadyEvent}, and in the first run of a
   * {@code fixedRate} or {@code fixedDelay} method without an initial delay, although it is true
   * there in a test. The first such call is logged. Start and stop long-running work on {@code
   * OwnershipChangedEvent} or in the builder's listener, and schedule rare work with {@code cron}.
   *
   * @throws NullPointerException if the key is null
   */
  boolean isMine(String key);

  /** Returns the owners among the instances of another application, as those compute them. */
  Owners of(String application);
}
