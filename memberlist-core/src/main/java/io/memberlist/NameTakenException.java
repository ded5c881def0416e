package io.memberlist;

import io.memberlist.transport.Address;
import java.net.InetSocketAddress;

/**
 * Indicates that the local node was not admitted because another live node has the same name. Node
 * names must be unique within a cluster.
 */
public final class NameTakenException extends MemberlistException {
  private static final long serialVersionUID = 1L;

  private final String name;
  private final InetSocketAddress holder;

  /**
   * Creates an exception for the given name and its holder.
   *
   * @param name the conflicting name
   * @param holder address of the node that has it
   */
  public NameTakenException(String name, InetSocketAddress holder) {
    super(
        "the name "
            + name
            + " is taken by "
            + new Address(holder, null)
            + "; give each node a unique name, or leave it unset");
    this.name = name;
    this.holder = holder;
  }

  /** Returns the conflicting name. */
  public String name() {
    return name;
  }

  /** Returns the address of the node that holds the name. */
  public InetSocketAddress holder() {
    return holder;
  }
}
