package io.memberlist.spring.internal.cache.shared;

import static java.util.stream.Collectors.toSet;

import io.memberlist.spring.internal.cache.proxies.Intercepted;
import io.memberlist.spring.internal.cache.proxies.Proxies;
import io.memberlist.spring.internal.cache.shared.AnnotatedCaches.Use;
import io.memberlist.spring.internal.cache.stores.UnknownKinds;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.annotation.BeanFactoryAnnotationUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.AbstractCacheInvoker;
import org.springframework.cache.interceptor.AbstractFallbackCacheOperationSource;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.interceptor.CacheEvictOperation;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationSource;
import org.springframework.cache.interceptor.CachePutOperation;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.interceptor.CacheableOperation;
import org.springframework.cache.interceptor.SimpleCacheResolver;
import org.springframework.core.NativeDetector;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/**
 * Intercepts the resolvers of Spring's caching annotations. Proxying the managers is not enough: a
 * cache cannot distinguish a {@code @CachePut}, which makes other instances' values stale, from the
 * put after a miss. Also, a resolver may return caches that belong to no manager bean.
 */
public final class CacheAnnotations {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  private static final String JCACHE = "org.springframework.cache.jcache.interceptor.";
  private static final String CACHE_RESULT = JCACHE + "CacheResultOperation";

  private final SharedCaches caches;

  public CacheAnnotations(SharedCaches caches) {
    this.caches = caches;
  }

  /** Returns a resolver that hands out the proxies of shared caches. */
  private CacheResolver intercept(CacheResolver resolver) {
    caches.addManagerOf(resolver);
    var proxies = caches.proxies();
    var direct =
        resolver.getClass() == SimpleCacheResolver.class
            ? new SimpleCacheResolver(
                loadingViews(((SimpleCacheResolver) resolver).getCacheManager(), proxies))
            : null;
    return context -> {
      var operation = context.getOperation();
      boolean loads = operation instanceof CacheableOperation;
      if (loads && direct != null) {
        return direct.resolveCaches(context);
      }
      var resolved = resolver.resolveCaches(context);
      caches.renamed(operation.getCacheNames(), resolved);
      boolean put = !loads && isPut(operation);
      loads |= !put && operation.getClass().getName().startsWith(CACHE_RESULT);
      var result = new ArrayList<Cache>(resolved.size());
      for (var cache : resolved) {
        if (loads) {
          result.add(proxies.loadingViewOf(null, cache));
        } else {
          result.add(put ? proxies.replacingViewOf(cache) : proxies.of(null, cache));
        }
      }
      return result;
    };
  }

  /** Goes past the manager's proxy, which would slow down every hit. */
  private static CacheManager loadingViews(CacheManager manager, CacheProxies otherwise) {
    return manager instanceof Intercepted proxy
            && !AopUtils.isAopProxy(manager)
            && proxy.memberlistAdvice() instanceof ManagerCalls calls
        ? new LoadingViews((CacheManager) proxy.getWrappedObject(), calls.proxies())
        : new LoadingViews(manager, otherwise);
  }

  private static boolean isPut(Object operation) {
    if (operation instanceof CacheOperation) {
      return operation instanceof CachePutOperation;
    }
    var type = operation.getClass().getName();
    return type.startsWith(JCACHE + "CachePutOperation")
        || (type.startsWith(CACHE_RESULT) && skipsGet(operation));
  }

  /**
   * Returns whether a JCache {@code @CacheResult} has {@code skipGet = true}, which makes it
   * replace the value.
   */
  private static boolean skipsGet(Object operation) {
    var method = ReflectionUtils.findMethod(operation.getClass(), "isAlwaysInvoked");
    if (method == null) {
      return false; // Reflection may not find the method in a native image.
    }
    ReflectionUtils.makeAccessible(method);
    return Boolean.TRUE.equals(ReflectionUtils.invokeMethod(method, operation));
  }

  /** Returns the source that an aspect had before {@link #install}. */
  static CacheOperationSource original(CacheOperationSource source) {
    return source instanceof Operations own ? own.source : source;
  }

  /** Intercepts the resolvers of an aspect. Call it once all beans exist. */
  public void install(AbstractCacheInvoker aspect, BeanFactory beans) {
    if (aspect instanceof CacheAspectSupport spring) {
      installInSpring(spring, beans);
    } else if (aspect.getClass().getName().contains("JCache") && !NativeDetector.inNativeImage()) {
      installInJCache(aspect);
    }
  }

  private void installInSpring(CacheAspectSupport aspect, BeanFactory beans) {
    // This makes the aspect look up its resolver, unless it has one.
    aspect.afterSingletonsInstantiated();
    var original = Objects.requireNonNull(aspect.getCacheResolver());
    var usual = intercept(original);
    var operations = new Operations(Objects.requireNonNull(aspect.getCacheOperationSource()));
    if (beans instanceof ConfigurableListableBeanFactory all) {
      var loading = AnnotatedCaches.of(aspect, all).stream().filter(Use::loads).toList();
      caches.reloadDetector().annotated(loading.stream().map(Use::cache).collect(toSet()));
      if (caches.sharesAllLocal()) {
        var manager = original instanceof SimpleCacheResolver it ? it.getCacheManager() : null;
        createCaches(loading, manager, beans);
      }
    }
    var named = new ConcurrentHashMap<String, CacheResolver>();
    aspect.setCacheResolver(context -> {
      var operation = context.getOperation();
      var manager =
          operation instanceof CacheableOperation ? null : operations.hiddenManagers.get(operation);
      var resolver =
          manager == null ? usual : named.computeIfAbsent(manager, name -> resolverOf(name, beans));
      return resolver.resolveCaches(context);
    });
    aspect.setCacheOperationSource(operations);
    aspect.setBeanFactory(new NamedResolvers(beans));
    // Clear the aspect's metadata cache, which holds the previous resolver for annotated methods
    // that ran during startup.
    var forget =
        Objects.requireNonNull(
            ReflectionUtils.findMethod(CacheAspectSupport.class, "clearMetadataCache"));
    ReflectionUtils.makeAccessible(forget);
    ReflectionUtils.invokeMethod(forget, aspect);
  }

  /**
   * Asks the managers for the caches that they would create on demand. A loop over {@code
   * getCacheNames()} then finds what only other instances have used, and a cache of an unknown
   * class is refused now instead of at a request.
   */
  private void createCaches(List<Use> loading, @Nullable CacheManager usual, BeanFactory beans) {
    for (var use : loading) {
      try {
        var name = use.manager();
        var manager = name == null ? null : name.isEmpty() ? usual : managerNamed(name, beans);
        if (manager != null
            && caches.selects(use.cache())
            && !caches.managers().isOfSharedStore(manager)) {
          manager.getCache(use.cache());
        }
      } catch (UnknownKinds.RefusedException e) {
        throw e;
      } catch (RuntimeException e) { // It needs a request or a tenant.
        log.debug("Could not create cache '{}' in advance: {}", use.cache(), e.toString());
      }
    }
    // With an exclusion, the application may use no other cache of that manager.
    if (usual != null && caches.excluded().isEmpty()) {
      caches.unknownKinds().probe(usual);
    }
  }

  private CacheResolver resolverOf(String manager, BeanFactory beans) {
    return intercept(new SimpleCacheResolver(managerNamed(manager, beans)));
  }

  private static CacheManager managerNamed(String name, BeanFactory beans) {
    return BeanFactoryAnnotationUtils.qualifiedBeanOfType(beans, CacheManager.class, name);
  }

  /**
   * Intercepts the JCache aspect's resolvers by reflection, because JCache is optional and its
   * operation classes are not public.
   */
  private void installInJCache(AbstractCacheInvoker aspect) {
    var properties = PropertyAccessorFactory.forBeanPropertyAccess(aspect);
    var source = Objects.requireNonNull(properties.getPropertyValue("cacheOperationSource"));
    var operations = new ConcurrentHashMap<Object, Object>();
    properties.setPropertyValue(
        "cacheOperationSource",
        Proxies.of(
            Object.class,
            source,
            call -> {
              var result = call.proceed();
              return result != null && call.name().equals("getCacheOperation")
                  ? operations.computeIfAbsent(result, this::interceptJCacheOperation)
                  : result;
            }));
  }

  private Object interceptJCacheOperation(Object operation) {
    var resolvers = new ConcurrentHashMap<CacheResolver, CacheResolver>();
    return Proxies.of(
        Object.class,
        operation,
        call -> {
          var result = call.proceed();
          return result instanceof CacheResolver resolver
              ? resolvers.computeIfAbsent(resolver, this::intercept)
              : result;
        });
  }

  /**
   * A bean factory that intercepts each resolver that an annotation requests by bean name, so that
   * resolver beans need no proxy. Only {@code @Cacheable} asks it for a manager: see {@link
   * Operations}.
   */
  @SuppressWarnings("serial")
  private final class NamedResolvers extends DefaultListableBeanFactory {

    NamedResolvers(BeanFactory beans) {
      super(beans);
    }

    @Override
    public <T> T getBean(String name, Class<T> type) {
      var bean = super.getBean(name, type);
      if (type == CacheManager.class) {
        return type.cast(loadingViews((CacheManager) bean, caches.proxies()));
      }
      return type == CacheResolver.class ? type.cast(intercept((CacheResolver) bean)) : bean;
    }
  }

  /** A manager that returns a new view for each call of a {@code @Cacheable} method. */
  private record LoadingViews(CacheManager manager, CacheProxies proxies) implements CacheManager {

    @Override
    public @Nullable Cache getCache(String name) {
      return proxies.from(manager, name, true);
    }

    @Override
    public Collection<String> getCacheNames() {
      return manager.getCacheNames();
    }
  }

  /**
   * Removes the {@code cacheManager} attribute from {@code @CachePut} and {@code @CacheEvict}
   * operations. Otherwise the aspect would create its own resolver for that manager, which cannot
   * be intercepted.
   */
  private static final class Operations implements CacheOperationSource {

    private record Known(
        @Nullable Class<?> type, @Nullable Collection<CacheOperation> operations) {}

    /**
     * Each method's operations in the first class that has called it, as every hit asks for them.
     */
    private final Map<Method, Known> first = new ConcurrentHashMap<>();

    private final CacheOperationSource source;
    private final Map<CacheOperation, CacheOperation> copies = new ConcurrentHashMap<>();
    private final Map<Object, String> hiddenManagers = new ConcurrentHashMap<>();

    Operations(CacheOperationSource source) {
      this.source = source;
    }

    @Override
    public boolean isCandidateClass(Class<?> type) {
      return source.isCandidateClass(type);
    }

    @Override
    public @Nullable Collection<CacheOperation> getCacheOperations(
        Method method, @Nullable Class<?> type) {
      var known = first.get(method);
      if (known != null && known.type == type) {
        return known.operations;
      }
      var operations = source.getCacheOperations(method, type);
      if (operations != null && operations.stream().anyMatch(Operations::namesManager)) {
        operations =
            operations.stream()
                .map(each ->
                    namesManager(each) ? copies.computeIfAbsent(each, this::hideManager) : each)
                .toList();
      }
      // Only a source that remembers its answers never changes them.
      if (known == null && source instanceof AbstractFallbackCacheOperationSource) {
        first.put(method, new Known(type, operations));
      }
      return operations;
    }

    private static boolean namesManager(CacheOperation operation) {
      return (operation instanceof CachePutOperation || operation instanceof CacheEvictOperation)
          && StringUtils.hasText(operation.getCacheManager())
          && !StringUtils.hasText(operation.getCacheResolver());
    }

    private CacheOperation hideManager(CacheOperation original) {
      var builder = builderOf(original);
      // Operations are compared by toString(), so the name must distinguish those that differ only
      // in their manager.
      builder.setName(original.getName() + " in " + original.getCacheManager());
      builder.setCacheNames(original.getCacheNames().toArray(String[]::new));
      builder.setKey(original.getKey());
      builder.setKeyGenerator(original.getKeyGenerator());
      builder.setCondition(original.getCondition());
      var copy = builder.build();
      hiddenManagers.put(copy, original.getCacheManager());
      return copy;
    }

    private static CacheOperation.Builder builderOf(CacheOperation original) {
      if (original instanceof CacheEvictOperation evict) {
        var builder = new CacheEvictOperation.Builder();
        builder.setCacheWide(evict.isCacheWide());
        builder.setBeforeInvocation(evict.isBeforeInvocation());
        return builder;
      }
      var builder = new CachePutOperation.Builder();
      builder.setUnless(Objects.requireNonNullElse(((CachePutOperation) original).getUnless(), ""));
      return builder;
    }
  }
}
