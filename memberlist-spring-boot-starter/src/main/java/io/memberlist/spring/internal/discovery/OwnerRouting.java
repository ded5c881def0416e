package io.memberlist.spring.internal.discovery;

import io.memberlist.Node;
import io.memberlist.cluster.Owners;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestDataContext;
import org.springframework.cloud.client.loadbalancer.RetryableRequestContext;
import org.springframework.cloud.loadbalancer.core.DelegatingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Routes a request to the instance that owns the key in a request header. If the owner cannot be
 * called, offers the instance that would take the key over.
 */
final class OwnerRouting extends DelegatingServiceInstanceListSupplier {

  private static final Duration FIRST_ANSWERS = Duration.ofSeconds(1);

  private final String header;
  private final Owners owners;
  private final Supplier<List<MemberlistServiceInstance>> callable;
  private volatile boolean waited;

  /**
   * Wraps a supplier, which still handles requests without the header.
   *
   * @param callable supplies the instances of the service in all zones
   */
  OwnerRouting(
      ServiceInstanceListSupplier delegate,
      String header,
      Owners owners,
      Supplier<List<MemberlistServiceInstance>> callable) {
    super(delegate);
    this.header = header;
    this.owners = owners;
    this.callable = callable;
  }

  @Override
  public Flux<List<ServiceInstance>> get() {
    return delegate.get();
  }

  @Override
  @SuppressWarnings("rawtypes") // Spring Cloud declares the parameter that way.
  public Flux<List<ServiceInstance>> get(Request request) {
    var offered = delegate.get(request);
    if (!(request.getContext() instanceof RequestDataContext context)) {
      return offered;
    }
    var key = key(context);
    if (key == null) {
      return offered;
    }
    var previous =
        context instanceof RetryableRequestContext retry
            ? retry.getPreviousServiceInstance()
            : null;
    var chosen = offered.map(all -> choose(key, all, previous));
    return waited ? chosen : firstAnswers().thenMany(chosen);
  }

  private @Nullable String key(RequestDataContext context) {
    var request = context.getClientRequest();
    var headers = request == null ? null : request.getHeaders();
    return headers == null ? null : headers.getFirst(header);
  }

  /** Waits up to a second until the owners are known, then moves off the node's thread. */
  private Mono<Void> firstAnswers() {
    return Mono.fromFuture(() -> owners.whenKnown().toCompletableFuture(), true)
        .timeout(FIRST_ANSWERS, Mono.empty())
        .publishOn(Schedulers.parallel())
        .doOnSuccess(nothing -> waited = true);
  }

  private List<ServiceInstance> choose(
      String key, List<ServiceInstance> offered, @Nullable ServiceInstance previous) {
    if (offered.stream().noneMatch(MemberlistServiceInstance.class::isInstance)) {
      // These instances come from another registry, and have no member names to hash.
      return offered;
    }
    var byName = new HashMap<String, MemberlistServiceInstance>();
    callable.get().forEach(instance -> byName.put(instance.getInstanceId(), instance));
    if (previous != null) {
      byName.remove(previous.getInstanceId());
    }
    List<Node> candidates =
        owners.instances().stream().filter(node -> byName.containsKey(node.name())).toList();
    if (candidates.isEmpty()) {
      // Fall back to all callable instances. Even without ownership, stable routing helps a
      // service's local cache.
      candidates = byName.values().stream().map(MemberlistServiceInstance::getNode).toList();
    }
    return Owners.ownerAmong(candidates, key)
        .map(owner -> byName.get(owner.name()))
        .map(List::<ServiceInstance>of)
        .orElse(offered);
  }
}
