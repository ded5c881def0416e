package io.memberlist.spring.internal.discovery;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.LoadBalancerLifecycle;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.cloud.client.loadbalancer.ResponseData;
import org.springframework.http.HttpStatusCode;
import org.springframework.util.ClassUtils;
import org.springframework.web.servlet.function.ServerResponse;

/**
 * Keeps calls away from the instances of one service whose calls have just failed. After a pause,
 * such an instance gets one trial call, and returns to normal use if that succeeds.
 */
final class RecentFailures implements LoadBalancerLifecycle<Object, Object, ServiceInstance> {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.discovery");

  /**
   * The HTTP statuses that indicate a problem with the instance or the route to it, rather than
   * with one request.
   */
  private static final Set<Integer> UNAVAILABLE = Set.of(502, 503, 504);

  /**
   * At least one in this many instances stays in use, so that widespread failures do not overload
   * the remaining few.
   */
  private static final int KEEP_ONE_IN = 4;

  private static final int FORGET_AFTER_PAUSES = 12;

  private static final boolean HAS_MVC =
      ClassUtils.isPresent(
          "org.springframework.web.servlet.function.ServerResponse",
          RecentFailures.class.getClassLoader());

  private record Pause(long sinceNanos, boolean trial) {}

  private final long pauseNanos;
  private final LongSupplier nanos;
  private final Map<String, Pause> pauses = new ConcurrentHashMap<>();

  /** Creates a tracker that avoids a failed instance for the given time. Zero disables it. */
  RecentFailures(Duration pause) {
    this(pause, System::nanoTime);
  }

  RecentFailures(Duration pause, LongSupplier nanos) {
    this.pauseNanos = pause.toNanos();
    this.nanos = nanos;
  }

  @Override
  public void onStart(Request<Object> request) {
    // No instance has been chosen yet.
  }

  @Override
  public void onStartRequest(Request<Object> request, Response<ServiceInstance> chosen) {
    var instance = pauses.isEmpty() ? null : instance(chosen);
    if (instance != null) {
      long now = nanos.getAsLong();
      pauses.computeIfPresent(
          Addresses.of(instance),
          (address, pause) -> now - pause.sinceNanos < pauseNanos ? pause : new Pause(now, true));
    }
  }

  @Override
  public void onComplete(CompletionContext<Object, ServiceInstance, Object> call) {
    var instance = instance(call.getLoadBalancerResponse());
    if (instance == null || pauseNanos == 0) {
      return;
    }
    if (failed(call)) {
      if (pauses.put(Addresses.of(instance), new Pause(nanos.getAsLong(), false)) == null) {
        log.info("A call to {} failed, so other instances are tried first", instance.getUri());
      }
    } else if (!pauses.isEmpty()) {
      pauses.computeIfPresent(Addresses.of(instance), (key, pause) -> pause.trial ? null : pause);
    }
  }

  private static @Nullable ServiceInstance instance(@Nullable Response<ServiceInstance> chosen) {
    return chosen == null || !chosen.hasServer() ? null : chosen.getServer();
  }

  private static boolean failed(CompletionContext<Object, ServiceInstance, Object> call) {
    var status = status(call.getClientResponse());
    return call.status() == CompletionContext.Status.FAILED
        || (status != null && UNAVAILABLE.contains(status.value()));
  }

  /**
   * Returns the response's HTTP status, or null if it is unknown. Spring Cloud Gateway for MVC
   * reports a {@code ServerResponse}; other clients report {@code ResponseData}.
   */
  private static @Nullable HttpStatusCode status(@Nullable Object response) {
    if (response instanceof ResponseData data) {
      return data.getHttpStatus();
    }
    return HAS_MVC && response instanceof ServerResponse proxied ? proxied.statusCode() : null;
  }

  /** Returns the instances to choose from: the same list if none or all of them have failed. */
  <T extends ServiceInstance> List<T> avoid(List<T> all) {
    if (pauses.isEmpty()) {
      return all;
    }
    long now = nanos.getAsLong();
    pauses.values().removeIf(pause -> (now - pause.sinceNanos) / FORGET_AFTER_PAUSES > pauseNanos);
    var ages = new HashMap<T, Long>();
    for (var instance : all) {
      var pause = pauses.get(Addresses.of(instance));
      if (pause != null && now - pause.sinceNanos < pauseNanos) {
        ages.put(instance, now - pause.sinceNanos);
      }
    }
    if (ages.isEmpty() || ages.size() == all.size()) {
      return all;
    }
    var avoided = new HashSet<T>();
    ages.keySet().stream()
        .sorted(Comparator.comparing(ages::get))
        .limit((long) all.size() * (KEEP_ONE_IN - 1) / KEEP_ONE_IN)
        .forEach(avoided::add);
    return all.stream().filter(instance -> !avoided.contains(instance)).toList();
  }
}
