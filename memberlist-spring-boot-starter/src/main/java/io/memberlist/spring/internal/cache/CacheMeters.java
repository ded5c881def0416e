package io.memberlist.spring.internal.cache;

import io.memberlist.channel.Gap;
import io.memberlist.spring.autoconfigure.MemberlistProperties;
import io.memberlist.spring.internal.cache.shared.SharedCache;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToLongBiFunction;
import org.springframework.beans.factory.BeanFactory;

/** Registers the meters of shared caches, and removes them with their cache or the context. */
final class CacheMeters implements MeterBinder, AutoCloseable {

  private record Count(
      String name, String description, ToLongBiFunction<CacheEvictions, String> value) {}

  private static final List<Count> COUNTS =
      List.of(
          new Count(
              "memberlist.cache.key.clears",
              "Clears in place of a key that could not be sent, read or dropped",
              (bean, cache) -> bean.count(cache, SharedCache::keyClears)),
          new Count(
              "memberlist.cache.overflows",
              "Clears sent in place of too many waiting evictions",
              CacheEvictions::overflows),
          new Count(
              "memberlist.cache.misses.forgotten",
              "Misses and loads that could not be followed for lack of room",
              (bean, cache) -> bean.count(cache, it -> it.history().forgotten())),
          new Count(
              "memberlist.cache.puts.uncompared",
              "Puts whose value was too large or unreadable, and so evicted even an equal one",
              (bean, cache) -> bean.count(cache, SharedCache::uncomparedPuts)));

  private final BeanFactory beans;
  private final Map<Meter, MeterRegistry> meters = new ConcurrentHashMap<>();

  CacheMeters(BeanFactory beans) {
    this.beans = beans;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    var evictions = beans.getBeanProvider(CacheEvictions.class).getIfUnique();
    if (evictions == null) {
      return;
    }
    var tags = commonTags();
    var timeouts =
        FunctionCounter.builder(
                "memberlist.cache.wait.timeouts", evictions, CacheEvictions::waitTimeouts)
            .description("Cluster events that stopped waiting for their sender's evictions");
    meters.put(timeouts.tags(tags).register(registry), registry);
    var overtaken =
        FunctionCounter.builder(
                "memberlist.cache.repeats.overtaken", evictions, CacheEvictions::overtakingEvents)
            .description("Times that cluster events went ahead of a reactive commit's evictions");
    meters.put(overtaken.tags(tags).register(registry), registry);
    var ofCaches = new ConcurrentHashMap<String, List<Meter>>();
    evictions.watchNames(
        cache -> {
          var bound = bind(evictions, cache, tags.and("cache", cache), registry);
          bound.forEach(meter -> meters.put(meter, registry));
          ofCaches.put(cache, bound);
        },
        cache -> {
          for (var meter : ofCaches.getOrDefault(cache, List.of())) {
            registry.remove(meter);
            meters.remove(meter);
          }
          ofCaches.remove(cache);
        });
  }

  private Tags commonTags() {
    var tags = Tags.of("name", "memberlist");
    for (var label : beans.getBean(MemberlistProperties.class).getMetricLabels().entrySet()) {
      tags = tags.and(label.getKey(), label.getValue());
    }
    return tags;
  }

  private static List<Meter> bind(
      CacheEvictions evictions, String cache, Tags tags, MeterRegistry registry) {
    var bound = new ArrayList<Meter>();
    for (var count : COUNTS) {
      var counter =
          FunctionCounter.builder(
              count.name, evictions, bean -> count.value.applyAsLong(bean, cache));
      bound.add(counter.description(count.description).tags(tags).register(registry));
    }
    for (var cause : Gap.Cause.values()) {
      var counter =
          FunctionCounter.builder(
                  "memberlist.cache.clears", evictions, bean -> bean.clears(cache, cause))
              .description("Clears of a cache that may have missed evictions")
              .tags(tags.and("cause", cause.name().toLowerCase(Locale.ROOT)));
      bound.add(counter.register(registry));
    }
    return bound;
  }

  @Override
  public void close() {
    meters.forEach((meter, registry) -> registry.remove(meter));
    meters.clear();
  }
}
