package io.memberlist.spring.internal.discovery;

import io.memberlist.spring.internal.node.tags.MemberlistDiscoveryProperties;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Asks the cluster and other registries, such as Eureka, in order, and supplies the first non-empty
 * result. Entries from other registries are filtered by what the cluster knows about their
 * addresses.
 */
final class OrderedRegistries implements ServiceInstanceListSupplier {

  /**
   * A service registry other than the cluster, such as Eureka.
   *
   * @param order the order of its discovery client
   * @param supplier supplies its instances of the service
   */
  public record Registry(int order, ServiceInstanceListSupplier supplier) {}

  private final MemberlistServiceInstanceListSupplier members;
  private final Instances instances;
  private final MemberlistDiscoveryProperties properties;
  private final List<Registry> others;
  private final LastResort lastResort;

  /** Combines the members with other registries. The properties are read for each call. */
  OrderedRegistries(
      MemberlistServiceInstanceListSupplier members,
      Instances instances,
      MemberlistDiscoveryProperties properties,
      List<Registry> others) {
    this.members = members;
    this.instances = instances;
    this.properties = properties;
    this.others = others.stream().sorted(Comparator.comparingInt(Registry::order)).toList();
    lastResort = new LastResort(members.getServiceId(), instances);
  }

  @Override
  public String getServiceId() {
    return members.getServiceId();
  }

  @Override
  public Flux<List<ServiceInstance>> get() {
    return Flux.defer(this::choose);
  }

  private Mono<List<ServiceInstance>> choose() {
    int order = properties.getOrder();
    if (others.isEmpty() || others.getFirst().order >= order) {
      var offered = members.offered();
      if (!offered.isEmpty()) {
        lastResort.notNeeded();
        return Mono.just(offered);
      }
    }
    var sources = new ArrayList<Mono<List<ServiceInstance>>>();
    UnaryOperator<List<ServiceInstance>> callable = all -> instances.addressStates().callable(all);
    others.stream().filter(o -> o.order < order).forEach(o -> sources.add(ask(o, callable)));
    sources.add(Mono.fromSupplier(members::offered));
    others.stream().filter(o -> o.order >= order).forEach(o -> sources.add(ask(o, callable)));
    others.forEach(
        other -> sources.add(ask(other, all -> instances.addressStates().doubtful(all))));
    return Flux.concat(sources)
        .filter(found -> !found.isEmpty())
        .next()
        .doOnNext(found -> lastResort.notNeeded())
        .switchIfEmpty(Mono.fromSupplier(this::lastAddresses));
  }

  private Mono<List<ServiceInstance>> ask(
      Registry registry, UnaryOperator<List<ServiceInstance>> check) {
    return Mono.defer(() -> registry.supplier.get().next())
        .map(MemberlistServiceInstanceListSupplier::withoutMembers)
        .map(all -> all.isEmpty() ? all : members.preferredOf(check.apply(all)));
  }

  private List<ServiceInstance> lastAddresses() {
    var found = lastResort.within(properties.getLastResort());
    instances.warnIfTooEarly(getServiceId(), found);
    return members.preferredOf(found);
  }
}
