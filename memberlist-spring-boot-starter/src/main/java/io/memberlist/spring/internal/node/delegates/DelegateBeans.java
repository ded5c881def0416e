package io.memberlist.spring.internal.node.delegates;

import io.memberlist.AliveDelegate;
import io.memberlist.Config;
import io.memberlist.ConflictDelegate;
import io.memberlist.Delegate;
import io.memberlist.EventDelegate;
import io.memberlist.MergeDelegate;
import io.memberlist.PingDelegate;
import io.memberlist.metrics.MetricsListener;
import io.memberlist.spring.internal.node.events.EventQueue;
import io.memberlist.spring.internal.node.events.MemberlistEventPublisher;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.util.function.SingletonSupplier;

/**
 * Combines the application's delegate beans into one delegate per type. The beans are not created
 * with the configuration but by {@link #resolve()}, so that they may depend on the node.
 */
public final class DelegateBeans {

  private final ListableBeanFactory beanFactory;
  private final EventQueue queue;
  private final List<SingletonSupplier<?>> lookups = new ArrayList<>();

  /**
   * Creates an instance. Once the queue has ended, the application is closing and gets no more
   * membership events, conflicts or messages.
   */
  public DelegateBeans(ListableBeanFactory beanFactory, EventQueue queue) {
    this.beanFactory = beanFactory;
    this.queue = queue;
  }

  /** Returns whether notifications to delegates have ended because the application is closing. */
  boolean haveEnded() {
    return queue.hasEnded();
  }

  /**
   * Sets a composite for each delegate type that has beans, without creating those beans.
   *
   * @param restartOnFailure called after all other event delegates, because it blocks
   */
  public void applyTo(Config.Builder builder, EventDelegate restartOnFailure) {
    var events = lazily(() -> eventDelegates(restartOnFailure));
    builder.events(new CompositeEventDelegate(until(queue, events)));
    if (isDeclared(AliveDelegate.class)) {
      builder.alive(new CompositeAliveDelegate(beans(AliveDelegate.class)));
    }
    if (isDeclared(MergeDelegate.class)) {
      builder.merge(new CompositeMergeDelegate(beans(MergeDelegate.class)));
    }
    if (isDeclared(ConflictDelegate.class)) {
      builder.conflict(new CompositeConflictDelegate(until(queue, beans(ConflictDelegate.class))));
    }
    if (isDeclared(PingDelegate.class)) {
      builder.ping(new CompositePingDelegate(beans(PingDelegate.class)));
    }
    if (isDeclared(MetricsListener.class)) {
      builder.metricsListener(new CompositeMetricsListener(beans(MetricsListener.class)));
    }
  }

  /** Creates the beans now, so that the node's own threads never wait for one to be created. */
  void resolve() {
    for (var lookup : lookups) {
      lookup.obtain();
    }
  }

  /**
   * Returns the handler of user messages and state: the application's {@link Delegate} bean, or
   * else one that only receives. Spring throws if there are several delegate beans and none is
   * primary.
   *
   * @param fallback receives the messages if there is no such bean
   */
  Delegate messageDelegate(Consumer<byte[]> fallback) {
    var target = beanFactory.getBeanProvider(Delegate.class).getIfAvailable();
    if (target == null) {
      return new ReceivingDelegate(fallback);
    }
    var bean =
        new DelegateBean<>(Delegate.class, target, beanFactory.getBeansOfType(Delegate.class));
    return new ApplicationDelegate(bean);
  }

  /**
   * Adds the starter's event and conflict delegates to a configuration that lacks its event
   * delegate, either because it is the application's own bean or because a customizer replaced that
   * delegate.
   */
  public static Config withStarterDelegates(
      Config config,
      @Nullable MemberlistEventPublisher publisher,
      EventDelegate restartOnFailure,
      EventQueue queue) {
    if (config.events() instanceof CompositeEventDelegate) {
      return config;
    }
    var events = wrap(EventDelegate.class, config.events(), publisher, restartOnFailure);
    var conflicts = wrap(ConflictDelegate.class, config.conflict(), publisher);
    return config.toBuilder()
        .events(new CompositeEventDelegate(until(queue, () -> events)))
        .conflict(new CompositeConflictDelegate(until(queue, () -> conflicts)))
        .build();
  }

  private static <T> Supplier<List<T>> until(EventQueue queue, Supplier<List<T>> delegates) {
    return () -> queue.hasEnded() ? List.of() : delegates.get();
  }

  private boolean isDeclared(Class<?> type) {
    return beanFactory.getBeanNamesForType(type, true, false).length > 0;
  }

  private <T> Supplier<List<DelegateBean<T>>> beans(Class<T> type) {
    return lazily(() -> lookUp(type));
  }

  private <T> Supplier<T> lazily(Supplier<T> lookup) {
    var once = SingletonSupplier.of(lookup);
    lookups.add(once);
    return once;
  }

  private List<DelegateBean<EventDelegate>> eventDelegates(EventDelegate last) {
    var delegates = new ArrayList<>(lookUp(EventDelegate.class));
    delegates.addAll(wrap(EventDelegate.class, last));
    return delegates;
  }

  /** Returns the beans of a type in order. If the event publisher is one of them, it comes last. */
  private <T> List<DelegateBean<T>> lookUp(Class<T> type) {
    var targets = new ArrayList<>(beanFactory.getBeanProvider(type).orderedStream().toList());
    targets.sort(Comparator.comparing(MemberlistEventPublisher.class::isInstance));
    var byName = beanFactory.getBeansOfType(type);
    return targets.stream().map(target -> new DelegateBean<>(type, target, byName)).toList();
  }

  @SafeVarargs
  private static <T> List<DelegateBean<T>> wrap(Class<T> type, @Nullable T... targets) {
    return Stream.of(targets)
        .filter(Objects::nonNull)
        .distinct()
        .map(target -> new DelegateBean<>(type, target, Map.of()))
        .toList();
  }
}
