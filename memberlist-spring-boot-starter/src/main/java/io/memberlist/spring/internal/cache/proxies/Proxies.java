package io.memberlist.spring.internal.cache.proxies;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cglib.proxy.Callback;
import org.springframework.cglib.proxy.CallbackFilter;
import org.springframework.cglib.proxy.Dispatcher;
import org.springframework.cglib.proxy.Enhancer;
import org.springframework.cglib.proxy.Factory;
import org.springframework.cglib.proxy.MethodInterceptor;
import org.springframework.cglib.proxy.NoOp;
import org.springframework.core.InfrastructureProxy;
import org.springframework.core.NativeDetector;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Creates proxies that, where possible, are instances of their target's class, so that applications
 * can still inject and cast them.
 *
 * <p>Spring's {@code ProxyFactory} is unsuitable: final methods, such as {@code getName} and {@code
 * getNativeCache} of Spring's own caches, run on the proxy and would find its fields empty. {@link
 * ProxyClass} says how these proxies avoid that.
 */
public final class Proxies {

  /** One call of a method of the target. */
  public record Call(Object target, Method method, @Nullable Object[] arguments) {

    public String name() {
      return method.getName();
    }

    public @Nullable Object proceed() throws Throwable {
      return AopUtils.invokeJoinpointUsingReflection(target, method, arguments);
    }
  }

  /** Intercepts the calls to a proxy. */
  @FunctionalInterface
  public interface Advice {
    @Nullable Object around(Call call) throws Throwable;
  }

  /** An advice with shortcuts for a cache's reads, which save a hit the reflective call. */
  public interface CacheAdvice extends Advice {
    Cache.@Nullable ValueWrapper get(Object key);

    @Nullable Object get(Object key, @Nullable Class<?> type);

    @Nullable Object get(Object key, Callable<?> loader);
  }

  /**
   * The only methods of Spring's cache interfaces that may be final in a class that a proxy
   * extends. Only these are known to be harmless when they run on the proxy itself.
   */
  private static final List<String> MAY_BE_FINAL = List.of("getName", "getNativeCache");

  private static final Object[] NO_ARGUMENTS = {};

  // These are indexes into a proxy's callback array.
  private static final int ADVISED = 0;
  private static final int ON_PROXY = 1;
  private static final int ON_TARGET = 2;
  private static final int GET_CACHE = 3;
  private static final int LOADING_GET = 4;
  private static final int GET = 5;
  private static final int TYPED_GET = 6;

  private static final Class<?>[] CALLBACK_TYPES = {
    MethodInterceptor.class,
    NoOp.class,
    Dispatcher.class,
    MethodInterceptor.class,
    MethodInterceptor.class,
    MethodInterceptor.class,
    MethodInterceptor.class
  };

  private static final CallbackFilter CALLBACKS = Proxies::callbackOf;

  private static final Subclasses SUBCLASSES = new Subclasses();

  private static final String ENABLE_COPIES =
      "start Java with --enable-final-field-mutation="
          + Objects.requireNonNullElse(Proxies.class.getModule().getName(), "ALL-UNNAMED");

  /**
   * The names of the classes that proxies cannot extend, because the JVM forbids copying their
   * final fields.
   */
  private static final Set<String> DENIED = ConcurrentHashMap.newKeySet();

  private Proxies() {}

  /**
   * Returns a proxy that implements the target's public interfaces. It also extends the target's
   * class or, failing that, the nearest superclass that can be extended, if any.
   *
   * @param role the only one of those interfaces that the proxy has in a native image, which cannot
   *     define classes
   */
  public static <T> T of(Class<T> role, T target, Advice advice) {
    return create(role, target, advice, Map.of());
  }

  /** Returns a proxy that is nothing but the role. */
  public static <T> T ofRole(Class<T> role, T target, Advice advice) {
    return role.cast(
        Proxy.newProxyInstance(
            Proxies.class.getClassLoader(),
            new Class<?>[] {role, Intercepted.class},
            (proxy, method, arguments) -> call(target, method, arguments, advice)));
  }

  /** Returns a proxy that has only the public interfaces of the target. */
  public static <T> T ofInterfaces(Class<T> role, T target, Advice advice) {
    var type = target.getClass();
    var interfaces =
        ClassUtils.getAllInterfacesAsSet(target).stream()
            .filter(each -> Modifier.isPublic(each.getModifiers()))
            .toArray(Class<?>[]::new);
    return role.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            interfaces,
            (self, method, arguments) ->
                ReflectionUtils.isEqualsMethod(method)
                    ? self == arguments[0]
                    : advice.around(
                        new Call(target, method, arguments == null ? new Object[0] : arguments))));
  }

  /**
   * Returns a proxy like {@link #of}. For speed, {@code getCache} may bypass the advice and ask
   * {@code caches} instead.
   */
  public static CacheManager ofManager(
      CacheManager target, Advice advice, Function<String, @Nullable Cache> caches) {
    MethodInterceptor getCache = (_, _, arguments, _) -> caches.apply((String) arguments[0]);
    return create(CacheManager.class, target, advice, Map.of(GET_CACHE, getCache));
  }

  /** Returns a proxy like {@link #of}, which uses the advice's shortcuts where it can. */
  public static Cache ofCache(Cache target, CacheAdvice advice) {
    MethodInterceptor get =
        (self, method, arguments, unused) ->
            arguments[0] != null ? advice.get(arguments[0]) : target.get(arguments[0]);
    MethodInterceptor typedGet =
        (self, method, arguments, unused) ->
            arguments[0] != null
                ? advice.get(arguments[0], (Class<?>) arguments[1])
                : target.get(arguments[0], (Class<?>) arguments[1]);
    MethodInterceptor loadingGet =
        (self, method, arguments, unused) ->
            arguments[0] != null && arguments[1] instanceof Callable<?> loader
                ? advice.get(arguments[0], loader)
                : call(target, method, arguments, advice);
    var direct = Map.of(GET, get, TYPED_GET, typedGet, LOADING_GET, loadingGet);
    return create(Cache.class, target, advice, direct);
  }

  private static <T> T create(
      Class<T> role, T target, Advice advice, Map<Integer, MethodInterceptor> direct) {
    if (NativeDetector.inNativeImage()) {
      return ofRole(role, target, advice);
    }
    var type = target.getClass();
    var subclass = SUBCLASSES.get(type).orElse(null);
    if (subclass == null) {
      InvocationHandler handler =
          (proxy, method, arguments) -> call(target, method, arguments, advice);
      return role.cast(Proxy.newProxyInstance(loader(type), interfaces(type), handler));
    }
    var proxy = (Factory) subclass.newProxy(target);
    MethodInterceptor interceptor =
        (self, method, arguments, unused) -> call(target, method, arguments, advice);
    Dispatcher onTarget = () -> target;
    proxy.setCallbacks(
        new Callback[] {
          interceptor,
          NoOp.INSTANCE,
          onTarget,
          direct.getOrDefault(GET_CACHE, interceptor),
          direct.getOrDefault(LOADING_GET, interceptor),
          direct.getOrDefault(GET, interceptor),
          direct.getOrDefault(TYPED_GET, interceptor)
        });
    return role.cast(proxy);
  }

  private static int callbackOf(Method method) {
    if (method.getName().equals("finalize")) {
      return ON_PROXY; // Collecting a proxy must not finalise its target.
    }
    // Forwarding without reflection needs access to the class that declares the method.
    if (is(method, Cache.class, "getName")
        && Modifier.isPublic(method.getDeclaringClass().getModifiers())) {
      return ON_TARGET;
    }
    if (is(method, Cache.class, "get", Object.class)) {
      return GET;
    }
    if (is(method, Cache.class, "get", Object.class, Class.class)) {
      return TYPED_GET;
    }
    if (is(method, Cache.class, "get", Object.class, Callable.class)) {
      return LOADING_GET;
    }
    return is(method, CacheManager.class, "getCache", String.class)
            && method.getReturnType() == Cache.class
        ? GET_CACHE
        : ADVISED;
  }

  private static boolean is(Method method, Class<?> role, String name, Class<?>... parameters) {
    return role.isAssignableFrom(method.getDeclaringClass())
        && method.getName().equals(name)
        && Arrays.equals(method.getParameterTypes(), parameters);
  }

  /** Brings the copied fields of a bean's proxy up to date with those of its target. */
  public static void copyFields(Intercepted proxy) {
    if (proxy instanceof Factory) {
      var target = proxy.getWrappedObject();
      SUBCLASSES.get(target.getClass()).ifPresent(subclass -> subclass.copy(target, proxy));
    }
  }

  /** Returns the type that the proxy for a bean of the class has. */
  public static Class<?> typeOf(Class<?> role, Class<?> type) {
    if (NativeDetector.inNativeImage()) {
      return role;
    }
    var subclass = SUBCLASSES.get(type).orElse(null);
    return subclass != null
        ? subclass.type()
        : ClassUtils.createCompositeInterface(interfaces(type), loader(type));
  }

  private static @Nullable Object call(
      Object target, Method method, @Nullable Object @Nullable [] arguments, Advice advice)
      throws Throwable {
    if (method.getDeclaringClass() == Intercepted.class) {
      return advice;
    }
    if (method.getDeclaringClass() == InfrastructureProxy.class) {
      return target;
    }
    if (arguments != null
        && ReflectionUtils.isEqualsMethod(method)
        && arguments[0] instanceof Intercepted other) {
      return target.equals(other.getWrappedObject());
    }
    return advice.around(new Call(target, method, arguments == null ? NO_ARGUMENTS : arguments));
  }

  private static final class Subclasses extends ClassValue<Optional<ProxyClass>> {
    @Override
    protected Optional<ProxyClass> computeValue(Class<?> type) {
      boolean warns = true;
      for (Class<?> base = ClassUtils.getUserClass(type);
          base != null && !base.getName().startsWith("java.");
          base = base.getSuperclass()) {
        if (canBeExtended(base)) {
          try {
            var subclass = ProxyClass.of(base, define(base, type), ProxyClass::canSet);
            if (subclass != null) {
              return Optional.of(subclass);
            }
            if (warns) {
              warnOfDenial(base);
              warns = false;
            }
          } catch (RuntimeException | LinkageError _) {
            // Extending 'base' failed, so try its superclass. Typical causes are private
            // constructors and closed modules.
          }
        }
      }
      return Optional.empty();
    }
  }

  private static void warnOfDenial(Class<?> type) {
    if (DENIED.add(type.getName())) {
      LoggerFactory.getLogger("io.memberlist.spring.cluster")
          .warn(
              "With memberlist.cache-eviction.enabled=true the starter's proxy cannot extend {}"
                  + " or be cast to it, because this JVM forbids copying its final"
                  + " fields. Use it as a Cache or CacheManager, or {}",
              type.getName(),
              ENABLE_COPIES);
    }
  }

  /** Returns advice for the user on how to let a proxy extend the class. */
  public static String remedy(Class<?> type) {
    return DENIED.contains(type.getName())
        ? ENABLE_COPIES
        : "make the class and its methods non-final and a constructor non-private";
  }

  private static boolean canBeExtended(Class<?> base) {
    if (Modifier.isFinal(base.getModifiers()) || base.isSealed()) {
      return false;
    }
    for (var each : ClassUtils.getAllInterfacesForClass(base)) {
      for (var method : each.getMethods()) {
        var own = ClassUtils.getMostSpecificMethod(method, base);
        if (Modifier.isFinal(own.getModifiers())
            && method.getDeclaringClass().getName().startsWith("org.springframework.cache.")
            && !MAY_BE_FINAL.contains(own.getName())) {
          return false;
        }
      }
    }
    return true;
  }

  private static Class<?> define(Class<?> base, Class<?> type) {
    var enhancer = new Enhancer();
    enhancer.setSuperclass(base);
    enhancer.setInterfaces(interfaces(type));
    enhancer.setClassLoader(loader(type));
    enhancer.setCallbackTypes(CALLBACK_TYPES);
    enhancer.setCallbackFilter(CALLBACKS);
    return enhancer.createClass();
  }

  private static Class<?>[] interfaces(Class<?> type) {
    var all = new ArrayList<>(Arrays.asList(ClassUtils.getAllInterfacesForClass(type)));
    all.removeIf(each ->
        each == Factory.class
            || each == Intercepted.class
            || each.isSealed()
            || !Modifier.isPublic(each.getModifiers()));
    all.add(Intercepted.class);
    return all.toArray(Class<?>[]::new);
  }

  private static @Nullable ClassLoader loader(Class<?> type) {
    var own = type.getClassLoader();
    return own != null && ClassUtils.isVisible(Intercepted.class, own)
        ? own
        : Intercepted.class.getClassLoader();
  }
}
