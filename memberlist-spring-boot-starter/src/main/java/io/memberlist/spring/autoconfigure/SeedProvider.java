package io.memberlist.spring.autoconfigure;

import java.util.List;

/**
 * A source of members to join in addition to {@code memberlist.join.seeds}. Beans of this type are
 * queried before every join and rejoin attempt, and every second while a seed that has just gone is
 * searched for.
 *
 * <p>Each answer replaces the earlier ones, because the address of a former seed may go to another
 * cluster. An exception or an empty list may mean an outage, and withdraws no seed.
 */
@FunctionalInterface
public interface SeedProvider {

  /**
   * Returns the currently known seeds. Called on the joining thread. It may block, but needs a
   * timeout, because no seed is tried until it returns, not even a configured one.
   *
   * @return members, {@code [name/]host[:port]}; may be empty
   */
  List<String> seeds();
}
