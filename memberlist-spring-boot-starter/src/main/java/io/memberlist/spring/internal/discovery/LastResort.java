package io.memberlist.spring.internal.discovery;

import io.memberlist.spring.internal.config.checks.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the last known addresses of a service's instances that stopped answering gossip. They often
 * still accept calls, because this node may be the one that is cut off.
 */
final class LastResort {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.discovery");

  private static final Duration DEFAULT_FOR_HTTPS = Duration.ofSeconds(60);

  private final String serviceId;
  private final Instances instances;
  private final AtomicBoolean inUse = new AtomicBoolean();

  LastResort(String serviceId, Instances instances) {
    this.serviceId = serviceId;
    this.instances = instances;
  }

  /**
   * Returns the instances that stopped answering and were declared dead only recently. Called only
   * when the service has no other instance.
   *
   * @param configured the property's value. If it is null, only instances with HTTPS are returned:
   *     another program may have taken an address, and only a certificate tells who answers.
   */
  List<MemberlistServiceInstance> within(@Nullable Duration configured) {
    var limit = configured != null ? configured : DEFAULT_FOR_HTTPS;
    var found = new ArrayList<MemberlistServiceInstance>();
    for (var departure : instances.recentlyGone().all()) {
      var instance = departure.failedInstance();
      if (instance != null
          && (configured != null || instance.isSecure())
          && departure.lost()
          && departure.age().compareTo(limit) < 0
          && MemberlistServiceInstance.isUp(departure.node())
          && instance.getServiceId().equalsIgnoreCase(serviceId)) {
        found.add(instance);
      }
    }
    found.sort(Comparator.comparing(MemberlistServiceInstance::getInstanceId));
    report(found, limit);
    return found;
  }

  private void report(List<MemberlistServiceInstance> found, Duration limit) {
    if (found.isEmpty()) {
      if (inUse.compareAndSet(true, false)) {
        log.warn("Calls to '{}' fail from now on: its last addresses have expired.", serviceId);
      }
      return;
    }
    instances.countLastResort();
    if (inUse.compareAndSet(false, true)) {
      log.warn(
          "All instances of '{}' have fallen silent; this node may be cut off from gossip. As a"
              + " last resort, calls go to their last addresses {} for up to {}"
              + " (memberlist.discovery.last-resort).",
          serviceId,
          found.stream().map(MemberlistServiceInstance::getUri).toList(),
          Durations.format(limit));
    }
  }

  /**
   * Records that the service has instances again, and logs it if the last addresses were in use.
   */
  void notNeeded() {
    if (inUse.get() && inUse.compareAndSet(true, false)) {
      log.info("'{}' has instances again, so its last addresses are no longer called.", serviceId);
    }
  }
}
