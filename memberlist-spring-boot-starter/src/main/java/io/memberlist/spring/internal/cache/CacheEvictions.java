package io.memberlist.spring.internal.cache;

import io.memberlist.channel.Channel;
import io.memberlist.channel.Gap;
import io.memberlist.cluster.internal.eviction.EvictionChannel;
import io.memberlist.cluster.internal.eviction.EvictionSender;
import io.memberlist.cluster.internal.eviction.Reloading;
import io.memberlist.spring.cluster.CacheClearedEvent;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.internal.beans.Listeners;
import io.memberlist.spring.internal.cache.hibernate.SecondLevel;
import io.memberlist.spring.internal.cache.shared.CacheAnnotations;
import io.memberlist.spring.internal.cache.shared.LiveCaches;
import io.memberlist.spring.internal.cache.shared.SharedCache;
import io.memberlist.spring.internal.cache.shared.SharedCaches;
import io.memberlist.spring.internal.cache.stores.Stores;
import io.memberlist.spring.internal.events.ClusterEventCounts.Outcome;
import io.memberlist.spring.internal.events.ClusterEvents;
import io.memberlist.spring.internal.node.access.FeatureNode;
import io.memberlist.spring.internal.node.access.NodeUser;
import io.memberlist.spring.internal.node.tags.Identity;
import io.memberlist.spring.internal.status.CacheStatus;
import io.memberlist.spring.internal.status.FeatureStatus;
import io.memberlist.spring.internal.transaction.EventOrder;
import io.memberlist.spring.internal.transaction.TransactionManagers;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryAware;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.SmartInstantiationAwareBeanPostProcessor;
import org.springframework.beans.factory.support.MergedBeanDefinitionPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.AbstractCacheInvoker;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ApplicationEventPublisherAware;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;

/**
 * Proxies the cache managers and shared caches, and connects them to the channel of evictions. An
 * eviction goes from {@code CacheCalls} through {@code LocalChanges} to {@link EvictionOutlet}.
 *
 * <p>This class is marked as AOP infrastructure, because an aspect would otherwise fail to proxy
 * it.
 */
public final class CacheEvictions
    implements SmartInstantiationAwareBeanPostProcessor,
        MergedBeanDefinitionPostProcessor,
        Ordered,
        AopInfrastructureBean,
        BeanFactoryAware,
        ApplicationEventPublisherAware,
        SmartInitializingSingleton,
        DisposableBean,
        NodeUser,
        FeatureStatus {

  private final Supplier<List<ClusterEventPublisher>> publishers;
  private final Supplier<Iterable<CacheManager>> managers;
  private final DeclaredManagers declared;
  private final SharedCaches caches;
  private final LiveCaches liveCaches;
  private final CacheAnnotations annotations;
  private final CacheBeans cacheBeans;
  private final EvictionSender outbox;
  private final EvictionOutlet outlet;
  private final EventOrder order;
  private final Startup startup = new Startup(this::dropEarlyEntries);
  private final ClearHistory clears = new ClearHistory();
  private final AtomicLong waitTimeouts = new AtomicLong();
  private ApplicationEventPublisher listeners = event -> {};
  private @Nullable ConfigurableListableBeanFactory beans;
  private volatile @Nullable ClearNotices notices;
  private volatile @Nullable EvictionChannel channel;
  private volatile @Nullable JCacheUsers jcacheUsers;
  private boolean hasDroppedEarlyEntries;

  /**
   * Creates the post-processor.
   *
   * @param names the names of the shared caches; if empty, all local caches are shared among the
   *     instances of this application
   * @param excluded the caches that are never shared, even if they are in {@code names}
   * @param sharedStoreManagers the bean names of the cache managers whose store all instances use;
   *     received evictions are not applied to their caches
   * @param publishers the publishers of cluster events, which are off if there is none; looked up
   *     when all beans exist
   * @param managers all cache managers; looked up when all beans exist
   */
  public CacheEvictions(
      Set<String> names,
      Set<String> excluded,
      Set<String> sharedStoreManagers,
      Supplier<List<ClusterEventPublisher>> publishers,
      Supplier<Iterable<CacheManager>> managers) {
    this(
        names,
        excluded,
        DeclaredManagers.of(Set.of(), sharedStoreManagers),
        publishers,
        managers,
        new EvictionSender());
  }

  CacheEvictions(
      Set<String> names,
      Set<String> excluded,
      DeclaredManagers declared,
      Supplier<List<ClusterEventPublisher>> publishers,
      Supplier<Iterable<CacheManager>> managers,
      EvictionSender outbox) {
    this.outbox = outbox;
    this.outlet = new EvictionOutlet(outbox);
    this.order = new EventOrder(outlet.repeats(), this::schedule);
    this.declared = declared;
    this.publishers = publishers;
    this.managers = managers;
    this.caches = new SharedCaches(names, excluded, outlet, new Host());
    caches.watch(name -> {}, this::forget);
    this.liveCaches = new LiveCaches(caches);
    this.annotations = new CacheAnnotations(caches);
    this.cacheBeans = new CacheBeans(caches, declared);
  }

  /**
   * Spring registers an ordered post-processor before it creates the unordered ones, which may need
   * a manager. It later moves a {@link MergedBeanDefinitionPostProcessor} behind them, so the proxy
   * is around their wrappers. Only the processors of scheduled methods come after it.
   */
  @Override
  public int getOrder() {
    return LOWEST_PRECEDENCE - 2;
  }

  @Override
  public void postProcessMergedBeanDefinition(
      RootBeanDefinition definition, Class<?> type, String beanName) {}

  @Override
  public @Nullable Class<?> predictBeanType(Class<?> type, String beanName) {
    return cacheBeans.predictType(beanName);
  }

  @Override
  public Object getEarlyBeanReference(Object bean, String beanName) {
    return cacheBeans.earlyReference(bean, beanName);
  }

  @Override
  public void setBeanFactory(BeanFactory beans) {
    if (beans instanceof ConfigurableListableBeanFactory all) {
      this.beans = all;
      cacheBeans.install(all);
    }
  }

  @Override
  public void setApplicationEventPublisher(ApplicationEventPublisher listeners) {
    this.listeners = listeners;
    if (listeners instanceof ConfigurableApplicationContext context) {
      cacheBeans.setContext(context);
    }
  }

  @Override
  public Object postProcessBeforeInitialization(Object bean, String beanName) {
    SecondLevel.prepare(bean, caches, outlet::sendNow);
    return bean;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String beanName) {
    var users = jcacheUsers;
    if (users != null) {
      users.check(beanName, bean);
    }
    outlet.repeats().watch(bean);
    TransactionManagers.watchNesting(bean);
    return cacheBeans.initialized(bean, beanName);
  }

  /**
   * Finds the caches and opens the eviction channel. This runs before the node starts, so that no
   * eviction is missed.
   */
  @Override
  public void afterSingletonsInstantiated() {
    if (beans == null || channel != null) {
      return;
    }
    startup.beansExist(beans);
    outlet.repeats().watchExisting(beans);
    TransactionManagers.watchExistingNesting(beans);
    if (findCaches(beans)) {
      openChannel(beans);
    } else {
      outlet.switchOff();
    }
  }

  /** Intercepts the annotations and checks the setup. Returns false if nothing can be shared. */
  private boolean findCaches(ConfigurableListableBeanFactory beans) {
    managers.get().forEach(caches::add);
    declared.resolve(beans, caches.managers());
    var checks = new StartupChecks(caches, beans);
    // This call waits if Hibernate is starting in the background. Its regions are needed below.
    checks.checkSecondLevel(declared.ofSharedStores());
    var aspects = beans.getBeanProvider(AbstractCacheInvoker.class).stream().toList();
    boolean hasManager = managers.get().iterator().hasNext();
    if (!checks.canShare(!aspects.isEmpty(), hasManager, !publishers.get().isEmpty())) {
      return false;
    }
    checks.refuseUnknownKinds();
    aspects.forEach(aspect -> annotations.install(aspect, beans));
    managers.get().forEach(cacheBeans::requireProxy);
    if (!Stores.JCACHE.isEmpty()) {
      jcacheUsers = new JCacheUsers(caches, beans);
    }
    checks.finish();
    return true;
  }

  private void openChannel(BeanFactory beans) {
    var node = FeatureNode.startableIn(beans).orElse(null);
    if (node == null) {
      outlet.switchOff();
      return;
    }
    Identity.ifIn(listeners)
        .ifPresent(identity -> {
          if (!caches.sharesAllLocal()) {
            identity.listsCaches(node);
          }
          identity.requireTags("cache eviction", node);
        });
    var events = starterEventsAmong(publishers.get());
    if (events != null) {
      outlet.countIn(events.counts());
    }
    var peers = new ApplicationPeers(node, caches.sharesAllLocal());
    notices = new ClearNotices(node, this, listeners);
    channel = EvictionChannel.open(node, liveCaches, peers, outbox, new Listener(events, notices));
    if (events != null) {
      events.orderAfter(channel);
      events.sendIn(order);
    }
    if (listeners instanceof ConfigurableApplicationContext context) {
      context.addApplicationListener(startup);
    }
  }

  /**
   * Drops what was loaded before the node's first start; a restart is a gap. Both the channel's
   * thread and the starting one call this, so that it is over before any runner warms a cache up.
   */
  private void dropEarlyEntries() {
    synchronized (startup) {
      var opened = channel;
      if (!hasDroppedEarlyEntries && opened != null && opened.isRunning()) {
        hasDroppedEarlyEntries = true;
        caches.reloadDetector().dropEarlyEntries();
      }
    }
  }

  private Channel.Timer schedule(Duration delay, Runnable task) {
    return Objects.requireNonNull(channel).schedule(delay, task);
  }

  private void forget(String cache) {
    clears.forget(cache);
    outbox.forget(cache);
  }

  /** Returns the starter's own publisher, also behind a proxy, or null if it was replaced. */
  private static @Nullable ClusterEvents starterEventsAmong(List<ClusterEventPublisher> beans) {
    for (var bean : beans) {
      var target = Objects.requireNonNullElse(AopProxyUtils.getSingletonTarget(bean), bean);
      // A mock of the class has no counters.
      if (target instanceof ClusterEvents events && events.counts() != null) {
        return events;
      }
    }
    return null;
  }

  /** Returns the names of the shared caches. */
  public Set<String> names() {
    return caches.known();
  }

  /** Reports the name of each current and future shared cache, and of each that is removed. */
  void watchNames(Consumer<String> shared, Consumer<String> removed) {
    caches.watch(shared, removed);
  }

  /** Returns whether a local cache of that name is shared, or will be once it exists. */
  boolean selects(String cache) {
    return !outlet.isOff() && caches.selects(cache);
  }

  @Override
  public List<CacheStatus> sharedCaches() {
    return outlet.isOff() ? List.of() : names().stream().map(clears::statusOf).toList();
  }

  @Override
  public Map<String, String> settings() {
    return caches.settings();
  }

  /**
   * Returns how many cluster events were delivered before their sender's earlier evictions had been
   * applied, usually because the wait for those evictions timed out.
   */
  long waitTimeouts() {
    return waitTimeouts.get();
  }

  long overtakingEvents() {
    return order.overtakingEvents();
  }

  /**
   * Returns how often too many evictions have waited for a transaction or the node. The other
   * members then clear the whole cache instead.
   */
  public long overflows(String cache) {
    return outbox.overflows(cache);
  }

  long count(String cache, ToLongFunction<SharedCache> counter) {
    return caches.count(cache, counter);
  }

  /** Returns how often a cache was cleared here because evictions may have been missing. */
  long clears(String cache, Gap.Cause cause) {
    return clears.count(cache, cause);
  }

  @Override
  public void beforeDestruction(Duration timeout) {
    liveCaches.end();
    closeNotices();
  }

  @Override
  public void destroy() {
    outlet.repeats().close();
    closeNotices();
    if (channel != null) {
      channel.close();
      outbox.close();
    }
  }

  private void closeNotices() {
    if (notices != null) {
      notices.close();
    }
  }

  private final class Host implements SharedCaches.Host {

    @Override
    public void tell(Reloading cache) {
      outbox.tell(cache);
    }

    @Override
    public long nanoTime() {
      var opened = channel;
      return opened == null ? 0 : opened.nanoTime();
    }

    @Override
    public boolean isStarting() {
      return startup.includesCaller();
    }

    @Override
    public boolean refillsTables() {
      return Listeners.name(listeners, CacheClearedEvent.class);
    }

    @Override
    public void cleared(List<String> names, Gap.Cause cause, String reason) {
      announce(names, cause, reason, Level.WARN);
    }

    @Override
    public void droppedEarlyEntries(List<String> names) {
      var reason = "the entries were stored before the node started";
      announce(names, Gap.Cause.NOT_OPEN, reason, Level.INFO);
    }

    private void announce(List<String> names, Gap.Cause cause, String reason, Level level) {
      var now = Objects.requireNonNull(channel).now();
      names.forEach(name -> clears.add(name, now, cause, reason));
      Objects.requireNonNull(notices).cleared(names, cause, reason, level);
    }
  }

  private final class Listener implements EvictionChannel.Listener {

    private final @Nullable ClusterEvents events;
    private final ClearNotices notices;

    Listener(@Nullable ClusterEvents events, ClearNotices notices) {
      this.events = events;
      this.notices = notices;
    }

    @Override
    public void received() {
      outlet.counts().count(Outcome.RECEIVED, 1);
    }

    @Override
    public void cleared(String cache, Instant time, Gap.Cause cause, String reason) {
      clears.add(cache, time, cause, reason);
    }

    @Override
    public void clearedTogether(List<String> caches, Gap.Cause cause, String reason) {
      notices.cleared(caches, cause, reason, Level.WARN);
    }

    @Override
    public void overtaken(String sender) {
      waitTimeouts.incrementAndGet();
      if (events != null) {
        events.warnOfOvertaking(sender);
      }
    }

    @Override
    public void nodeStarted() {
      caches.reloadDetector().setLeft(false);
      dropEarlyEntries();
    }

    @Override
    public void nodeLeft() {
      if (!liveCaches.hasEnded()) {
        caches.reloadDetector().setLeft(true);
      }
    }
  }
}
