package io.memberlist.internal.codec;

import java.security.SecureRandom;

/**
 * Supplies AES-GCM nonces: from a secure generator in production, from a seed in simulations.
 * Implementations must be thread-safe and must never repeat a nonce for the same key. The JDK's
 * cipher rejects the same nonce twice in a row.
 */
@FunctionalInterface
public interface NonceSource {

  /** Fills the array with a new nonce. */
  void next(byte[] nonce);

  /** Returns the source for production. */
  static NonceSource secure() {
    return new SecureRandom()::nextBytes;
  }
}
