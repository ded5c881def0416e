package io.memberlist.spring.internal.discovery;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import io.memberlist.spring.event.MemberlistEvent;
import io.memberlist.spring.event.MemberlistStartedEvent;
import io.memberlist.spring.event.NodeEvent;
import io.memberlist.spring.event.NodeLeftEvent;
import io.memberlist.spring.event.NodeSuspectedEvent;
import io.memberlist.spring.internal.beans.ApplicationThreads;
import io.memberlist.spring.internal.beans.Listeners;
import io.memberlist.spring.internal.beans.OwnListener;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor.DiscardPolicy;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.cloud.client.discovery.event.InstanceRegisteredEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Notifies Spring Cloud when the discovered instances change. Publishes at most one {@link
 * HeartbeatEvent} per 100 ms, provided that event has a listener, and never drops the last change.
 * It also passes suspicions and departures on to {@link Instances}, which would miss those that
 * happen between two lookups.
 */
final class Heartbeats
    implements ApplicationListener<MemberlistEvent>,
        OwnListener,
        AutoCloseable,
        AopInfrastructureBean {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.discovery");

  private static final long MIN_INTERVAL_MILLIS = 100;

  /**
   * How often to check for changes if the discovery clients also list failed instances. Such an
   * instance drops out of the list after a while, without any event.
   */
  private static final long EXPIRY_CHECK_SECONDS = 10;

  private final Instances instances;
  private final ConfigurableApplicationContext context;
  private final ScheduledExecutorService timer;
  private final AtomicBoolean checkScheduled = new AtomicBoolean();
  private final AtomicBoolean expiryScheduled = new AtomicBoolean();
  private volatile long sequence;
  private volatile boolean hasListener;

  /** The instances at the last heartbeat, or null if the next check must publish in any case. */
  private volatile @Nullable Map<String, List<MemberlistServiceInstance>> lastPublished = Map.of();

  /**
   * The value of the last heartbeat. Spring Cloud takes a repeated value to mean that nothing has
   * changed. Confined to the timer's thread.
   */
  private long lastValue = -1;

  /**
   * Creates a listener that watches the given instances.
   *
   * @param instances the service instances in the cluster
   * @param context publishes the heartbeat events
   * @param node name of the local node, for the name of the thread
   */
  Heartbeats(Instances instances, ConfigurableApplicationContext context, String node) {
    this.instances = instances;
    this.context = context;
    var threads = ApplicationThreads.of(context).numbered("memberlist-" + node + "-heartbeat-");
    // The policy drops a check that is scheduled after close().
    this.timer = new ScheduledThreadPoolExecutor(1, threads, new DiscardPolicy());
  }

  /** Comes last of the starter's listeners, because it calls those of Spring Cloud's events. */
  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE + 1;
  }

  @Override
  public void onApplicationEvent(MemberlistEvent event) {
    if (event instanceof MemberlistStartedEvent) {
      instances.nodeStarted();
      context.publishEvent(new LazyRegisteredEvent<>(this, event.getMemberlist()::config));
    }
    if (event instanceof NodeSuspectedEvent || event instanceof NodeLeftEvent) {
      instances.recentlyGone().note(((NodeEvent) event).getNode());
    }
    if (event instanceof NodeEvent
        && (hasListener || Listeners.exist(context, HeartbeatEvent.class))) {
      hasListener = true;
      sequence = event.getSequence();
      scheduleChecks();
    }
  }

  /** Adds a listener to the running application. It gets a heartbeat for the present instances. */
  synchronized void addListener(
      Function<BeanFactory, ApplicationListener<HeartbeatEvent>> listener) {
    context.addApplicationListener(listener.apply(context));
    hasListener = true;
    lastPublished = null; // It may have seen an instance that is gone by the next check.
    scheduleChecks();
  }

  private void scheduleChecks() {
    try {
      if (checkScheduled.compareAndSet(false, true)) {
        timer.schedule(this::publishIfChanged, MIN_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
      }
      if (instances.listsUnavailable() && expiryScheduled.compareAndSet(false, true)) {
        timer.scheduleWithFixedDelay(
            () -> timer.execute(this::publishIfChanged), // so an exception cannot end the schedule
            EXPIRY_CHECK_SECONDS,
            EXPIRY_CHECK_SECONDS,
            TimeUnit.SECONDS);
      }
    } catch (OutOfMemoryError noThread) {
      // Throwing would keep the event from the listeners that come after this one.
      checkScheduled.set(false);
      log.warn("A HeartbeatEvent waits for the next change of a member: {}", noThread.toString());
    }
  }

  /** Runs a task on the thread that publishes the heartbeats, unless this is closed first. */
  void schedule(Duration delay, Runnable task) {
    var unused = timer.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
  }

  private void publishIfChanged() {
    checkScheduled.set(false);
    var current = instances.listed();
    if (!current.equals(lastPublished)) {
      lastPublished = current;
      lastValue = Math.max(sequence, lastValue + 1);
      context.publishEvent(new Heartbeat(this, lastValue));
    }
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }

  /**
   * A heartbeat whose JSON omits the source, through which a mapper could reach the encryption key.
   */
  @JsonIgnoreProperties("source")
  private static final class Heartbeat extends HeartbeatEvent {
    private static final long serialVersionUID = 1L;

    Heartbeat(Object source, long value) {
      super(source, value);
    }
  }

  /**
   * A registration event that reads the node's configuration only on demand. A test may wrap the
   * node in a Mockito spy, and a call from the event thread could corrupt a stubbing in progress.
   */
  @JsonIncludeProperties("timestamp") // the other properties expose the encryption key
  private static final class LazyRegisteredEvent<T> extends InstanceRegisteredEvent<T> {
    private static final long serialVersionUID = 1L;

    private final transient Supplier<T> config;

    @SuppressWarnings("NullAway") // only the overridden getter reads the inherited field
    LazyRegisteredEvent(Object source, Supplier<T> config) {
      super(source, null);
      this.config = config;
    }

    @Override
    public T getConfig() {
      return config.get();
    }
  }
}
