package io.memberlist.cluster.keys;

import java.util.List;

/**
 * The state in which a call of {@link KeyRotation} has left the cluster. All lists are sorted.
 *
 * @param members the members, all of which have confirmed the change
 * @param keys the fingerprints of the keys that any member holds
 * @param changed whether the call has changed the keys of any member
 * @param outdated the members that have no {@link KeyringStore}, and were started with keys that
 *     the cluster no longer uses
 */
public record ClusterKeys(
    List<String> members, List<String> keys, boolean changed, List<String> outdated) {

  /** Copies the lists. */
  public ClusterKeys {
    members = List.copyOf(members);
    keys = List.copyOf(keys);
    outdated = List.copyOf(outdated);
  }
}
