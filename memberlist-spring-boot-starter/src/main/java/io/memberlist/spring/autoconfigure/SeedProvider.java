package io.memberlist.spring.autoconfigure;

import java.util.List;

/**
 * A source of members to join in addition to {@code memberlist.join.seeds}. Beans of this type are
 * queried before every join and rejoin attempt, and up to once a second for two minutes after a
 * member has left, failed or become suspect.
 *
 * <p>Each result replaces the earlier ones, because another cluster may reuse the address of a
 * former seed. An exception or an empty list may indicate an outage, so the node then keeps the
 * seeds that it used to join.
 */
@FunctionalInterface
public interface SeedProvider {

  /**
   * Returns the currently known seeds. Called on various threads. It may block, but needs a
   * timeout, because no seed is tried until it returns, not even a configured one.
   *
   * @return members, {@code [name/]host[:port]}; may be empty
   */
  List<String> seeds();
}
