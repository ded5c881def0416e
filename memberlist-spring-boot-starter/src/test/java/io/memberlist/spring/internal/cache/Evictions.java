package io.memberlist.spring.internal.cache;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;

import io.memberlist.Config;
import io.memberlist.Memberlist;
import io.memberlist.cluster.internal.eviction.Eviction;
import io.memberlist.cluster.internal.eviction.EvictionSender;
import io.memberlist.cluster.internal.eviction.KeyText;
import io.memberlist.spring.internal.cache.shared.LiveCaches;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.cache.CacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.test.util.ReflectionTestUtils;

/** Stands in for the channel of evictions, so that a test sends and receives on its own thread. */
public final class Evictions {

  private Evictions() {}

  public static Eviction ofText(String cache, String key) {
    return new Eviction(cache, new KeyText("text", key));
  }

  /**
   * Shares these caches of a context whose node never starts, and notes what it sends, without
   * digests.
   */
  public static void share(
      GenericApplicationContext context, Set<String> caches, List<Object> sent) {
    var outbox = mock(EvictionSender.class);
    doAnswer(call -> sent.add(call.<Eviction>getArgument(0).sparing(Eviction.NO_DIGEST)))
        .when(outbox)
        .send(any());
    var evictions =
        new CacheEvictions(
            caches,
            Set.of(),
            DeclaredManagers.of(Set.of(), Set.of()),
            () -> List.of(event -> ""),
            () -> managersOf(context),
            outbox);
    context.registerBean(CacheEvictions.class, () -> evictions);
    context.registerBean(Memberlist.class, () -> Memberlist.of(Config.local().build()));
  }

  /** Returns the managers that injection finds, which omits the targets of scoped proxies. */
  private static List<CacheManager> managersOf(ApplicationContext context) {
    return Stream.of(context.getBeanNamesForType(CacheManager.class))
        .filter(name -> !ScopedProxyUtils.isScopedTarget(name))
        .map(name -> context.getBean(name, CacheManager.class))
        .toList();
  }

  private static LiveCaches cachesOf(ApplicationContext context) {
    return (LiveCaches)
        ReflectionTestUtils.getField(context.getBean(CacheEvictions.class), "liveCaches");
  }

  /** Clears the shared caches as if evictions had been lost. */
  static void clearAll(ApplicationContext context) {
    cachesOf(context).names().forEach(cachesOf(context)::clear);
  }

  /** Applies an eviction as if another member had sent it. */
  public static void receive(ApplicationContext context, Eviction eviction) {
    var caches = cachesOf(context);
    if (eviction.key() == null) {
      caches.clear(eviction.cache());
    } else if (!caches.evict(eviction.cache(), eviction.key(), eviction.digest())) {
      caches.search(eviction.cache(), List.of(eviction.key()));
    }
  }
}
