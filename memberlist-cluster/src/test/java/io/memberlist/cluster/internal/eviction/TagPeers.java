package io.memberlist.cluster.internal.eviction;

import io.memberlist.Node;
import java.util.Objects;

/**
 * Tells applications apart by a tag, as the starter does.
 *
 * @param application null for the one whose instances have no tags
 * @param listed whether its caches are shared with other applications
 */
record TagPeers(String application, boolean listed) implements EvictionPeers {

  static final String TAG = "boot.app";

  @Override
  public boolean isInstance(Node member) {
    return Objects.equals(member.tags().get(TAG), application)
        && (application != null || member.tags().isEmpty());
  }

  @Override
  public boolean isApplication(Node member) {
    return member.tags().containsKey(TAG);
  }

  @Override
  public boolean listsCaches(Node member) {
    return member.tags().containsKey("boot.caches");
  }

  @Override
  public boolean ownOnly() {
    return !listed;
  }

  @Override
  public boolean sharesWith(Node member) {
    return listed || isInstance(member);
  }
}
