package io.memberlist.spring.autoconfigure;

import io.memberlist.AliveDelegate;
import io.memberlist.Config;
import io.memberlist.ConflictDelegate;
import io.memberlist.Delegate;
import io.memberlist.EventDelegate;
import io.memberlist.MemberlistException;
import io.memberlist.MergeDelegate;
import io.memberlist.PingDelegate;
import io.memberlist.VetoException;
import io.memberlist.metrics.MetricsListener;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.util.function.SingletonSupplier;

/**
 * Combines the application's delegate beans into one delegate per type. The thread that starts the
 * node looks them up, so a delegate may depend on the node, and the node's own threads never wait
 * for one to be created.
 */
final class DelegateBeans {

  /** The delegate types that are combined by a proxy. */
  static final List<Class<?>> TYPES =
      List.of(
          Delegate.class,
          EventDelegate.class,
          AliveDelegate.class,
          MergeDelegate.class,
          ConflictDelegate.class,
          PingDelegate.class,
          MetricsListener.class);

  private final ListableBeanFactory beans;
  private final List<SingletonSupplier<List<Named>>> lookups = new ArrayList<>();

  DelegateBeans(ListableBeanFactory beans) {
    this.beans = beans;
  }

  /** Sets one combined delegate for each type that has beans, without creating those beans. */
  void addTo(Config.Builder builder) {
    builder
        .events(ofBeans(EventDelegate.class))
        .alive(ofBeans(AliveDelegate.class))
        .merge(ofBeans(MergeDelegate.class))
        .conflict(ofBeans(ConflictDelegate.class))
        .ping(ofBeans(PingDelegate.class))
        .metricsListener(ofBeans(MetricsListener.class));
  }

  private <T> @Nullable T ofBeans(Class<T> type) {
    if (type != EventDelegate.class && beans.getBeanNamesForType(type, true, false).length == 0) {
      return null;
    }
    var all = SingletonSupplier.of(() -> all(type));
    lookups.add(all);
    return joined(type, all);
  }

  /** Generates the proxy classes that nearly every start needs. The JDK caches them. */
  static void preloadProxies() {
    for (var type : List.of(EventDelegate.class, ConflictDelegate.class, MetricsListener.class)) {
      var unused = joined(type);
    }
  }

  /** Looks up the beans of every type, once. */
  void resolve() {
    lookups.forEach(SingletonSupplier::obtain);
  }

  /** Orders the application's beans first, then the event publisher, then the restart hook. */
  private <T> List<Named> all(Class<T> type) {
    var sorted = new ArrayList<Object>(beans.getBeanProvider(type).orderedStream().toList());
    sorted.sort(Comparator.comparing(MemberlistEventPublisher.class::isInstance));
    if (type == EventDelegate.class) {
      sorted.add(MemberlistLifecycle.ofEnds(beans.getBeanProvider(MemberlistLifecycle.class)));
    }
    var names = beans.getBeansOfType(type);
    return sorted.stream().map(bean -> new Named(bean, names)).toList();
  }

  /** Returns the bean that owns messages and metadata. Spring throws if there are several. */
  @Nullable Named owner() {
    var bean = beans.getBeanProvider(Delegate.class).getIfAvailable();
    return bean == null ? null : new Named(bean, beans.getBeansOfType(Delegate.class));
  }

  /**
   * Adds the starter's delegates to a configuration that lacks them, either because it is the
   * application's own bean or because a customizer replaced them.
   */
  static Config withOurs(
      Config config,
      @Nullable MemberlistEventPublisher publisher,
      ObjectProvider<MemberlistLifecycle> lifecycle) {
    var events = config.events();
    if (events != null
        && Proxy.isProxyClass(events.getClass())
        && Proxy.getInvocationHandler(events) instanceof Joined) {
      return config;
    }
    return config.toBuilder()
        .events(
            joined(EventDelegate.class, events, publisher, MemberlistLifecycle.ofEnds(lifecycle)))
        .conflict(joined(ConflictDelegate.class, config.conflict(), publisher))
        .build();
  }

  @SafeVarargs
  private static <T> T joined(Class<T> type, @Nullable T... some) {
    var all =
        Stream.of(some)
            .filter(Objects::nonNull)
            .distinct()
            .map(each -> new Named(each, Map.of()))
            .toList();
    return joined(type, () -> all);
  }

  private static <T> T joined(Class<T> type, Supplier<List<Named>> all) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(), new Class<?>[] {type}, new Joined(type, all)));
  }

  /**
   * Calls several delegates in order. If the method returns a value, the first non-empty one wins.
   */
  private record Joined(Class<?> type, Supplier<List<Named>> all) implements InvocationHandler {

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
        throws Throwable {
      if (method.getDeclaringClass() == Object.class) {
        return switch (method.getName()) {
          case "equals" -> arguments != null && proxy == arguments[0];
          case "hashCode" -> System.identityHashCode(proxy);
          default -> type.getSimpleName() + " beans";
        };
      }
      for (var each : all.get()) {
        var answer = each.call(method, arguments);
        if (answer != null && !(answer instanceof byte[] bytes && bytes.length == 0)) {
          return answer;
        }
      }
      var wanted = method.getReturnType();
      return wanted == byte[].class ? new byte[0] : wanted == List.class ? List.of() : null;
    }
  }

  /**
   * Guards a delegate. An exception is logged with the bean's name and the next delegate still
   * runs, unless the exception has a meaning: a veto or a failed exchange. Logging is rate-limited
   * because peers control how often delegates are called.
   */
  static final class Named {

    private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.delegates");
    private static final long LOG_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final String name;
    private final Object target;
    private int unlogged;
    private long nextLogNanos = System.nanoTime();

    /** Uses the bean name, or the class name if the target is not a bean. */
    private Named(Object target, Map<String, ?> beans) {
      this.target = target;
      this.name =
          beans.keySet().stream()
              .filter(each -> beans.get(each) == target)
              .findFirst()
              .orElse(target.getClass().getName());
    }

    String name() {
      return name;
    }

    /** Returns a guarded proxy for this delegate alone. */
    <T> T as(Class<T> type) {
      return joined(type, () -> List.of(this));
    }

    private @Nullable Object call(Method method, Object @Nullable [] arguments) throws Throwable {
      try {
        return method.invoke(target, arguments);
      } catch (InvocationTargetException e) {
        return failed(method, e.getTargetException());
      }
    }

    private @Nullable Object failed(Method method, Throwable failure) throws Throwable {
      var bean = method.getDeclaringClass().getSimpleName() + " bean '" + name + "'";
      switch (method.getName()) {
        case "notifyAlive", "notifyMerge" -> {
          var by = "bean '" + name + "'";
          if (failure instanceof VetoException veto) {
            throw new VetoException(String.valueOf(veto.getMessage()), by);
          }
          log(bean, method, failure);
          throw new VetoException(failure.toString(), by);
        }
        case "localState", "mergeRemoteState" ->
            throw new MemberlistException(
                bean + ", " + method.getName() + ", failed: " + failure, failure);
        case "nodeMeta", "broadcastQueue" -> throw failure;
        default -> log(bean, method, failure);
      }
      return null;
    }

    private synchronized void log(String bean, Method method, Throwable failure) {
      long now = System.nanoTime();
      if (now - nextLogNanos < 0) {
        unlogged++;
        return;
      }
      var others = unlogged == 0 ? "" : " (and " + unlogged + " more times since the last report)";
      log.error("{} failed in {}{}", bean, method.getName(), others, failure);
      unlogged = 0;
      nextLogNanos = now + LOG_INTERVAL_NANOS;
    }
  }
}
