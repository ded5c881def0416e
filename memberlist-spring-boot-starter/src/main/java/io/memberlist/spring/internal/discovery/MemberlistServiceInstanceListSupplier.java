package io.memberlist.spring.internal.discovery;

import io.memberlist.spring.internal.instances.ServiceTags;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import reactor.core.publisher.Flux;

/**
 * Supplies the members that currently offer a service, so a member is not chosen once this node
 * knows that it has left. Among them it prefers those whose calls succeed, then the local zone,
 * then the nearest.
 */
final class MemberlistServiceInstanceListSupplier implements ServiceInstanceListSupplier {

  private static final Duration RTT_TOLERANCE = Duration.ofMillis(1);

  private final String serviceId;
  private final Instances instances;
  private final RecentFailures failures;
  private final Supplier<@Nullable String> zone;
  private final @Nullable String local;
  private volatile Selection selection = new Selection(List.of(), null, null, List.of());

  /**
   * Supplies instances of one service.
   *
   * @param serviceId name of the service
   * @param instances the service instances in the cluster
   * @param failures the members to avoid, because their calls have just failed
   * @param zone the local zone, to prefer its instances; null to prefer none
   * @param local name of the local node, to prefer the nearest instances; null to prefer none
   */
  MemberlistServiceInstanceListSupplier(
      String serviceId,
      Instances instances,
      RecentFailures failures,
      Supplier<@Nullable String> zone,
      @Nullable String local) {
    this.failures = failures;
    this.serviceId = serviceId;
    this.instances = instances;
    this.zone = zone;
    this.local = local;
  }

  @Override
  public String getServiceId() {
    return serviceId;
  }

  @Override
  public Flux<List<ServiceInstance>> get() {
    return Flux.defer(() -> Flux.just(offered()));
  }

  /** Returns the members to call, narrowed by recent failures, zone and round-trip time. */
  List<ServiceInstance> offered() {
    var offered = failures.avoid(instances.of(serviceId));
    var last = selection;
    var ownZone = zone.get();
    var rttToken = local == null ? null : instances.rttToken();
    if (last.offered != offered
        || last.rttToken != rttToken
        || !Objects.equals(last.zone, ownZone)) {
      var near = ownZone == null ? offered : inZone(offered, ownZone);
      last =
          new Selection(
              offered, ownZone, rttToken, List.copyOf(local == null ? near : nearest(near, local)));
      selection = last;
    }
    return last.preferred;
  }

  /**
   * Narrows the given instances by recent failures and zone. They come from another registry or
   * from departed members, so they have no round-trip time to compare.
   */
  List<ServiceInstance> preferredOf(List<? extends ServiceInstance> all) {
    var ownZone = zone.get();
    var working = failures.avoid(List.<ServiceInstance>copyOf(all));
    return ownZone == null ? working : inZone(working, ownZone);
  }

  private record Selection(
      List<MemberlistServiceInstance> offered,
      @Nullable String zone,
      @Nullable Object rttToken,
      List<ServiceInstance> preferred) {}

  /** Removes members from the fallback's result, because its cache may hold one that has left. */
  static List<ServiceInstance> withoutMembers(List<ServiceInstance> found) {
    return found.stream()
        .filter(instance -> !(instance instanceof MemberlistServiceInstance))
        .toList();
  }

  /** Returns the instances in the zone, or all if it has none. */
  static <T extends ServiceInstance> List<T> inZone(List<T> all, String zone) {
    var near =
        all.stream()
            .filter(instance ->
                instance.getMetadata() != null
                    && zone.equalsIgnoreCase(instance.getMetadata().get(ServiceTags.ZONE)))
            .toList();
    return near.isEmpty() ? all : near;
  }

  /**
   * Returns the instances whose round-trip time is at most twice the shortest. A time of up to 1 ms
   * always qualifies, so that the instances in one network share the load. Unmeasured instances are
   * omitted, unless none has been measured.
   */
  static List<MemberlistServiceInstance> nearest(
      List<MemberlistServiceInstance> all, String local) {
    var limit =
        all.stream()
            .map(instance -> distance(instance, local))
            .filter(Objects::nonNull)
            .min(Duration::compareTo)
            .map(nearest -> nearest.multipliedBy(2))
            .map(twice -> twice.compareTo(RTT_TOLERANCE) > 0 ? twice : RTT_TOLERANCE);
    return limit.isEmpty()
        ? all
        : all.stream()
            .filter(instance -> {
              var distance = distance(instance, local);
              return distance != null && distance.compareTo(limit.get()) <= 0;
            })
            .toList();
  }

  private static @Nullable Duration distance(MemberlistServiceInstance instance, String local) {
    var node = instance.getNode();
    return node.name().equals(local) ? Duration.ZERO : node.lastRtt();
  }
}
