package io.memberlist.spring.internal.discovery;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.spring.internal.instances.ServiceTags;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The instances that a monitor such as Spring Boot Admin must see. Such a monitor reports a fault
 * only for an instance that is still listed, so this list also has those that callers avoid:
 * suspected, not ready, or recently failed.
 */
final class Watched {

  /**
   * How long after its start an instance may stay unlisted while it is not ready, so that a normal
   * startup raises no alarm.
   */
  private static final Duration START = Duration.ofMinutes(1);

  private final Memberlist memberlist;
  private final RecentlyGone recentlyGone;
  private Set<String> listedAddresses = Set.of();

  Watched(Memberlist memberlist, RecentlyGone recentlyGone) {
    this.memberlist = memberlist;
    this.recentlyGone = recentlyGone;
  }

  /** Returns the instances, keyed by the service name in lower case. */
  synchronized Map<String, List<MemberlistServiceInstance>> all() {
    var found = new ArrayList<MemberlistServiceInstance>();
    for (var node : memberlist.members()) {
      MemberlistServiceInstance.of(node, node.tags())
          .filter(one -> !isStarting(node) || listedAddresses.contains(Addresses.of(one)))
          .ifPresent(found::add);
    }
    for (var departure : recentlyGone.all()) {
      var instance = departure.failedInstance();
      if (instance != null && departure.age().compareTo(RecentlyGone.MEMORY) < 0) {
        found.add(instance);
      }
    }
    found.sort(Comparator.comparing(MemberlistServiceInstance::getInstanceId));
    var addresses = new HashSet<String>();
    var byService = new TreeMap<String, List<MemberlistServiceInstance>>();
    for (var instance : found) {
      addresses.add(Addresses.of(instance));
      var service = instance.getServiceId().toLowerCase(Locale.ROOT);
      byService.computeIfAbsent(service, name -> new ArrayList<>()).add(instance);
    }
    listedAddresses = addresses;
    return byService;
  }

  private static boolean isStarting(Node node) {
    try {
      long since = Long.parseLong(node.tags().getOrDefault(ServiceTags.SINCE, "0"));
      return !MemberlistServiceInstance.isUp(node)
          && Math.abs(System.currentTimeMillis() - since) < START.toMillis();
    } catch (NumberFormatException _) {
      return false;
    }
  }
}
