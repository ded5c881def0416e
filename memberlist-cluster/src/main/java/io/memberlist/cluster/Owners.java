package io.memberlist.cluster;

import io.memberlist.Node;
import io.memberlist.cluster.internal.ownership.Division;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Says which instance of an application owns a key. All nodes give the same answer once they have
 * heard of the same instances. All methods may be called from any thread, and none blocks.
 */
public interface Owners {

  /**
   * Returns the member that would own the key if these were the instances, or empty if there are
   * none. Without the owner among them, that is the one to take the key over.
   */
  static Optional<Node> ownerAmong(Collection<Node> instances, String key) {
    return Division.ownerAmong(instances, key);
  }

  /**
   * Returns the instance to which the key is assigned, or empty if no instance is ready. After a
   * change, that instance may still be waiting to take over; only its {@link Ownership#isMine} says
   * that it has.
   *
   * @throws NullPointerException if the key is null
   */
  Optional<Node> ownerOf(String key);

  /**
   * Returns a fixed number of shards, divided so that no instance has two more than another. Every
   * call with the same name returns the same object.
   *
   * @param name 1 to 128 characters; an application can have 100 names
   * @param count 1 to 65,536, and the same on all instances
   * @throws IllegalArgumentException if an argument is out of range, or the name is already in use
   *     with another count
   */
  Shards shards(String name, int count);

  /** Returns the instances among which the keys are divided, sorted by name. */
  List<Node> instances();

  /**
   * Returns a stage that completes once the members have said whether they take part, which takes
   * one round trip after the first use. Until then, owners may be missing. Silent members are
   * waited for five seconds. The stage completes on a thread of the node that must not be blocked.
   */
  CompletionStage<Void> whenKnown();
}
