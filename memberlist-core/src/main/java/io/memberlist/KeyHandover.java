package io.memberlist;

import org.jspecify.annotations.Nullable;

/**
 * Lets a node that has only an older key get the current one from a member. A node asks for it when
 * it cannot decrypt the answer on a stream, and the key travels under the key of that question.
 *
 * <p>Both nodes need one in their {@link Keyring#handOver keyring}, and must insist on encryption.
 * {@code KeyRotation} in {@code memberlist-cluster} sets it. The methods are called on the node's
 * workers, and may block briefly.
 */
public interface KeyHandover {

  /** Returns the key that a holder of any key of this node may have, or null if there is none. */
  byte @Nullable [] offer();

  /**
   * Takes a key that a member has offered.
   *
   * @return whether the keyring has it now, so that another attempt is worthwhile
   */
  boolean accept(byte[] key);
}
