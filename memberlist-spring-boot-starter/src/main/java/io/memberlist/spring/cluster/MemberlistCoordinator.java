package io.memberlist.spring.cluster;

import io.memberlist.EventDelegate;
import io.memberlist.Memberlist;
import io.memberlist.MemberlistException;
import io.memberlist.cluster.Coordinator;
import io.memberlist.spring.autoconfigure.NodeTags;
import io.memberlist.spring.autoconfigure.cluster.MemberlistCoordinatorProperties;
import io.memberlist.spring.discovery.ServiceTags;
import io.memberlist.spring.event.MemberlistEvent;
import io.memberlist.spring.event.MemberlistFailedEvent;
import io.memberlist.spring.event.MemberlistStartedEvent;
import io.memberlist.spring.event.MemberlistStoppedEvent;
import io.memberlist.spring.internal.Listeners;
import io.memberlist.spring.internal.jobs.Elections;
import io.memberlist.spring.internal.jobs.TaggedInstances;
import io.memberlist.spring.internal.lifecycle.Phases;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor.DiscardPolicy;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

/**
 * Selects the earliest-started live instance of this application for work that only one instance
 * should do. This is best effort, not a lock; {@link Coordinator} has the rules.
 *
 * <p>This instance enters the election only once this bean is queried, its events have a listener,
 * or a method is annotated with {@link RunOnCoordinator}. It hands over before the node leaves.
 */
public final class MemberlistCoordinator
    implements ApplicationListener<MemberlistEvent>,
        EventDelegate, // kept for compatibility; its callbacks do nothing
        SmartInitializingSingleton,
        SmartLifecycle,
        AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.coordinator");

  private static final Duration BRIEFLY = Duration.ofSeconds(1);

  private final Supplier<Memberlist> memberlist;
  private final MemberlistCoordinatorProperties properties;
  private final @Nullable NodeTags tags;
  private final ApplicationEventPublisher publisher;
  private final TaggedInstances instances;
  private final ThreadFactory threads;
  private final ThreadPoolExecutor listeners;

  private volatile @Nullable Coordinator election;
  private volatile @Nullable BiConsumer<String, Instant> cronJobs;
  private volatile boolean wanted;
  private volatile boolean stopped;
  private boolean closed;

  /** What the listeners were last told; only their thread uses it. */
  private boolean granted;

  /**
   * Creates an instance with no coordinator selected yet.
   *
   * @param memberlist the node; looked up when it is needed
   * @param settleTime how long there is no coordinator after a start or a failure
   * @param minMembers the minimum number of live instances required for a coordinator
   * @param publisher is notified when this instance gains or loses the coordinator role
   */
  public MemberlistCoordinator(
      Supplier<Memberlist> memberlist,
      Duration settleTime,
      int minMembers,
      ApplicationEventPublisher publisher) {
    this(memberlist, new MemberlistCoordinatorProperties(), null, publisher);
    properties.setSettleTime(settleTime.isNegative() ? Duration.ZERO : settleTime);
    properties.setMinMembers(Math.max(1, minMembers));
  }

  /**
   * Creates an instance with all settings.
   *
   * @param tags get a corrected start if this host's clock is behind; null if the node has others
   */
  public MemberlistCoordinator(
      Supplier<Memberlist> memberlist,
      MemberlistCoordinatorProperties properties,
      @Nullable NodeTags tags,
      ApplicationEventPublisher publisher) {
    this.memberlist = memberlist;
    this.properties = properties;
    this.tags = tags;
    this.publisher = publisher;
    this.instances =
        new TaggedInstances(this::correctStart, () -> Elections.wasNamedBlank(publisher));
    this.wanted = !(publisher instanceof ApplicationContext);
    var factory = new CustomizableThreadFactory("memberlist-coordinator-");
    factory.setDaemon(true);
    this.threads = factory;
    this.listeners =
        new ThreadPoolExecutor(
            0, 1, 10, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), factory, new DiscardPolicy());
  }

  /** Checks for coordinator event listeners once they are registered, before the node starts. */
  @Override
  public void afterSingletonsInstantiated() {
    if (Listeners.exist(publisher, CoordinatorGrantedEvent.class)
        || Listeners.exist(publisher, CoordinatorRevokedEvent.class)) {
      election();
    }
  }

  /** Returns whether this application is the coordinator. */
  public boolean isCoordinator() {
    return consult().filter(Coordinator::isCoordinator).isPresent();
  }

  /** Returns the coordinator's node name, or empty if there is no coordinator. */
  public Optional<String> current() {
    return consult().flatMap(Coordinator::current);
  }

  /**
   * Like {@link #current()}, but does not enter the election. Meant for monitoring, which should
   * not activate a feature that the application does not use.
   */
  public Optional<String> peek() {
    return wanted ? current() : oldest();
  }

  /** Returns how many due times and deferred calls this instance has reported as skipped. */
  public long skipped() {
    var entered = election;
    return entered == null ? 0 : entered.skipped();
  }

  /** Returns for how long there has been no coordinator; zero if this instance needs none. */
  public Duration vacancy() {
    var entered = election;
    return entered == null ? Duration.ZERO : entered.vacancy();
  }

  private Optional<String> oldest() {
    return instances.oldest(
        memberlist.get(), properties.getSettleTime(), properties.getMinMembers());
  }

  /** The first query in a settled cluster waits for the round trip that entering takes. */
  private Optional<Coordinator> consult() {
    if (election != null || memberlist.get().status() != Memberlist.Status.RUNNING) {
      return Optional.ofNullable(election);
    }
    var entered = election();
    long end = System.nanoTime() + BRIEFLY.toNanos();
    while (entered.filter(each -> each.current().isEmpty()).isPresent()
        && oldest().isPresent()
        && System.nanoTime() - end < 0) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(2));
    }
    return entered;
  }

  /** Enters the election. The result is empty if the node is a mock or this bean is closed. */
  Optional<Coordinator> election() {
    return Optional.ofNullable(election != null ? election : enter(memberlist.get()));
  }

  private synchronized @Nullable Coordinator enter(Memberlist node) {
    wanted = true;
    if (election == null && !closed && node.config() != null) {
      var builder =
          Coordinator.builder(node)
              .settleTime(properties.getSettleTime())
              .minMembers(properties.getMinMembers())
              .handOverTimeout(properties.getHandOverTimeout())
              .maxLateness(properties.getMaxLateness())
              .roster(instances)
              .listener(listeners, this::publish)
              .missed(task -> threads.newThread(task).start(), this::makeUp);
      election = Elections.enter(builder, publisher);
    }
    return election;
  }

  /** Sets what calls a cron job for a due time that came before the scheduler began. */
  void makeUpWith(BiConsumer<String, Instant> jobs) {
    cronJobs = jobs;
  }

  private void makeUp(String job, Instant due) {
    var jobs = cronJobs;
    if (jobs != null) {
      jobs.accept(job, due);
    }
  }

  @Override
  public void onApplicationEvent(MemberlistEvent event) {
    boolean ended =
        event instanceof MemberlistStoppedEvent || event instanceof MemberlistFailedEvent;
    if (wanted && (ended || event instanceof MemberlistStartedEvent)) {
      election();
    }
    // A node that fails does not tell its channels.
    if (ended && election != null) {
      listeners.execute(
          () -> publish(granted && memberlist.get().status() == Memberlist.Status.RUNNING));
    }
  }

  private void publish(boolean held) {
    if (held == granted) {
      return;
    }
    granted = held;
    if (held) {
      TaggedInstances.warnOfAmbiguousName(memberlist.get());
    }
    var event = held ? new CoordinatorGrantedEvent(this) : new CoordinatorRevokedEvent(this);
    try {
      publisher.publishEvent(event);
    } catch (RuntimeException e) {
      log.error("A listener of {} failed", event.getClass().getSimpleName(), e);
    }
  }

  /** Older versions and idle instances know this one's place in line only from its tag. */
  private void correctStart(long start) {
    if (tags == null || !tags.announce(ServiceTags.SINCE, Long.toString(start))) {
      return;
    }
    Runnable update =
        () -> {
          try {
            memberlist.get().updateNode(BRIEFLY);
          } catch (MemberlistException | IllegalStateException e) {
            log.debug("The corrected start may not have reached all members yet", e);
          }
        };
    threads.newThread(update).start();
  }

  @Override
  public void start() {
    stopped = false;
  }

  /** Hands over the role, after waiting for running jobs. */
  @Override
  public void stop() {
    stopped = true;
    var entered = election;
    if (entered != null) {
      var handedOver = entered.handOver();
      // A node in a test's virtual time stands still now, so only a running job is worth waiting
      // for.
      await(handedOver, BRIEFLY);
      if (entered.isBusy()) {
        await(handedOver, properties.getHandOverTimeout());
      }
      await(listeners.submit(() -> {}), BRIEFLY);
    }
  }

  private static void await(Future<?> end, Duration limit) {
    try {
      end.get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      log.debug("The application stops without waiting any longer for the coordinator", e);
    }
  }

  @Override
  public boolean isRunning() {
    return election != null && !stopped;
  }

  @Override
  public int getPhase() {
    return Phases.LIFECYCLE + 256; // Higher phases stop first, so this comes before the leave.
  }

  @Override
  public synchronized void close() {
    closed = true;
    var entered = election;
    if (entered != null) {
      entered.close();
    }
    listeners.shutdownNow();
  }
}
