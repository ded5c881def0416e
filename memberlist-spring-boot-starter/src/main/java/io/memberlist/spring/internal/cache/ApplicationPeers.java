package io.memberlist.spring.internal.cache;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.cluster.internal.eviction.EvictionPeers;
import io.memberlist.spring.internal.instances.ApplicationInstances;
import io.memberlist.spring.internal.instances.ServiceTags;
import java.util.Optional;

/**
 * Uses the members' tags to decide which of them share caches with this instance.
 *
 * @param ownOnly whether to exclude other applications. True if no cache names are configured,
 *     because the same name may mean a different cache in another application
 */
public record ApplicationPeers(Memberlist node, boolean ownOnly) implements EvictionPeers {

  @Override
  public boolean isInstance(Node member) {
    return local().filter(local -> ApplicationInstances.same(local, member)).isPresent();
  }

  @Override
  public boolean isApplication(Node member) {
    return ApplicationInstances.isNamed(member);
  }

  @Override
  public boolean sharesWith(Node member) {
    return !ownOnly
        || local()
            .map(local -> local.tags().get(ServiceTags.APP))
            .map(application -> ApplicationInstances.mayRun(application, member))
            .orElse(true);
  }

  @Override
  public boolean listsCaches(Node member) {
    return member.tags().containsKey(ServiceTags.CACHES);
  }

  private Optional<Node> local() {
    return node.node(node.config().name());
  }
}
