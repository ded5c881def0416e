package io.memberlist.spring.internal.jobs;

import io.memberlist.Memberlist;
import io.memberlist.MemberlistException;
import io.memberlist.cluster.Coordinator;
import io.memberlist.cluster.Job;
import io.memberlist.cluster.RunNowException;
import io.memberlist.cluster.internal.runnow.RunFailures;
import io.memberlist.spring.cluster.CoordinatorGrantedEvent;
import io.memberlist.spring.cluster.CoordinatorRevokedEvent;
import io.memberlist.spring.cluster.MemberlistCoordinator;
import io.memberlist.spring.event.MemberlistEvent;
import io.memberlist.spring.event.MemberlistFailedEvent;
import io.memberlist.spring.event.MemberlistStartedEvent;
import io.memberlist.spring.event.MemberlistStoppedEvent;
import io.memberlist.spring.internal.ApplicationThreads;
import io.memberlist.spring.internal.Listeners;
import io.memberlist.spring.internal.NodeUser;
import io.memberlist.spring.internal.OwnListener;
import io.memberlist.spring.internal.ServiceTags;
import io.memberlist.spring.internal.SoleInstance;
import io.memberlist.spring.internal.TestMode;
import io.memberlist.spring.internal.config.MockedNodes;
import io.memberlist.spring.internal.node.AnnouncedTags;
import io.memberlist.spring.internal.node.InstanceState;
import io.memberlist.spring.internal.node.Phases;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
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
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;

/** Enters the election when the application first needs it, and hands over before the leave. */
public final class NodeCoordinator extends MemberlistCoordinator
    implements ApplicationListener<MemberlistEvent>,
        SmartInitializingSingleton,
        SmartLifecycle,
        NodeUser,
        OwnListener,
        AutoCloseable,
        AopInfrastructureBean {

  static final String BEAN_NAME = "memberlistCoordinator";

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.coordinator");

  private static final Duration BRIEFLY = Duration.ofSeconds(1);

  private final Supplier<Memberlist> memberlist;
  private final MemberlistCoordinatorProperties properties;
  private final AnnouncedTags tags;
  private final InstanceState state;
  private final ConfigurableApplicationContext context;
  private final TaggedInstances instances;
  private final ThreadFactory threads;
  private final ThreadPoolExecutor listeners;

  private volatile @Nullable JobRunner runner;
  private volatile @Nullable SoleInstance sole;
  private volatile @Nullable BiConsumer<String, Instant> cronJobs;
  private volatile boolean wanted;
  private volatile boolean stopped;
  private boolean closed;

  /**
   * True if the listeners were last told that this instance is the coordinator. Confined to the
   * listeners' thread.
   */
  private boolean granted;

  /**
   * Creates an instance with no coordinator selected yet.
   *
   * @param memberlist the node; looked up when it is needed
   * @param tags the node's tags, in which the start time is corrected if this host's clock is
   *     behind
   * @param context is notified when this instance gains or loses the coordinator role
   */
  NodeCoordinator(
      Supplier<Memberlist> memberlist,
      MemberlistCoordinatorProperties properties,
      AnnouncedTags tags,
      InstanceState state,
      ConfigurableApplicationContext context) {
    this.memberlist = memberlist;
    this.properties = properties;
    this.tags = tags;
    this.state = state;
    this.context = context;
    this.instances = new TaggedInstances(this::correctStart, state::isAnnounced);
    this.threads = ApplicationThreads.of(context).numbered("memberlist-coordinator-");
    this.listeners =
        new ThreadPoolExecutor(
            0, 1, 10, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), threads, new DiscardPolicy());
  }

  /**
   * Enters the election before the node starts, if the application injects this bean or listens for
   * its events. An instance that entered at its first call might find nobody left who knows of
   * earlier runs.
   */
  @Override
  public void afterSingletonsInstantiated() {
    if (isInjected()
        || Listeners.exist(context, CoordinatorGrantedEvent.class)
        || Listeners.exist(context, CoordinatorRevokedEvent.class)) {
      election();
    }
  }

  /** The starter's own beans do not count, because they look this one up through a provider. */
  private boolean isInjected() {
    return context.getBeanFactory().getDependentBeans(BEAN_NAME).length > 0;
  }

  @Override
  public boolean isCoordinator() {
    return consult().filter(each -> each.isCoordinator() || soleName().isPresent()).isPresent();
  }

  @Override
  public Optional<String> current() {
    return consult().flatMap(each -> soleName().or(each::current));
  }

  @Override
  public void runOnce(String job, Instant due, Runnable work) {
    runner().ifPresent(jobs -> jobs.runOnce(job, due, work));
  }

  @Override
  public CompletableFuture<Job.Run> runNow(String name) {
    Objects.requireNonNull(name, "name");
    return runner()
        .map(jobs -> jobs.manualRuns().runNow(name))
        .orElseGet(
            () ->
                CompletableFuture.failedFuture(
                    RunFailures.of(RunNowException.Reason.NO_INSTANCE, name, "")));
  }

  @Override
  public List<Job> jobs() {
    return consult().map(Coordinator::jobs).orElse(List.of());
  }

  @Override
  public Optional<String> peek() {
    return wanted ? current() : oldest();
  }

  @Override
  public long skipped() {
    return entered().map(Coordinator::skipped).orElse(0L);
  }

  @Override
  public Duration vacancy() {
    return entered().map(Coordinator::vacancy).orElse(Duration.ZERO);
  }

  private Optional<Coordinator> entered() {
    return Optional.ofNullable(runner).map(JobRunner::coordinator);
  }

  private boolean isAlone() {
    var instance = sole;
    return instance != null && !stopped && instance.isAlone(memberlist.get());
  }

  private Optional<String> soleName() {
    return isAlone() && memberlist.get().status() == Memberlist.Status.RUNNING
        ? Optional.of(memberlist.get().config().name())
        : Optional.empty();
  }

  private Optional<String> oldest() {
    return instances.oldest(
        memberlist.get(), properties.getSettleTime(), properties.getMinMembers());
  }

  /**
   * Returns the election, entering it first if the node is running. If the member list shows that a
   * coordinator should exist, that first call waits up to a second to learn who it is.
   */
  private Optional<Coordinator> consult() {
    if (runner != null || memberlist.get().status() != Memberlist.Status.RUNNING) {
      return entered();
    }
    var entered = election();
    long end = System.nanoTime() + BRIEFLY.toNanos();
    while (entered.filter(each -> each.current().isEmpty()).isPresent()
        && !isAlone()
        && oldest().isPresent()
        && System.nanoTime() - end < 0) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(2));
    }
    return entered;
  }

  /**
   * Enters the election. The result is empty if the node is a mock, or if this bean was closed
   * before it entered.
   */
  public Optional<Coordinator> election() {
    return runner().map(JobRunner::coordinator);
  }

  /**
   * Returns the job runner, entering the election if necessary. Beans are looked up outside the
   * lock, because a thread that is creating them may need this lock.
   */
  Optional<JobRunner> runner() {
    if (runner == null) {
      var created = enter(memberlist.get());
      if (created != null) {
        JobsStatus.register(context.getBeanFactory(), memberlist.get(), created);
        created.registerMeters();
      }
    }
    return Optional.ofNullable(runner);
  }

  /**
   * Enters the election and returns the new runner. Returns null if this instance has already
   * entered, this bean is closed, or the node is a mock.
   */
  private synchronized @Nullable JobRunner enter(Memberlist node) {
    wanted = true;
    if (runner != null || closed || MockedNodes.isMock(node)) {
      return null;
    }
    sole = SoleInstance.in(context.getEnvironment());
    var builder =
        Coordinator.builder(node)
            .settleTime(sole != null ? Duration.ZERO : properties.getSettleTime())
            .minMembers(properties.getMinMembers())
            .handOverTimeout(properties.getHandOverTimeout())
            .maxLateness(properties.getMaxLateness())
            .roster(instances)
            .ready(state::isReady)
            .clock(InstantSource.system())
            .listener(listeners, this::publish)
            .missed(task -> threads.newThread(task).start(), this::makeUp);
    if (!TestMode.isOn(context.getEnvironment())) {
      builder.joinWait(properties.getJoinWait(), state::isSearching);
    }
    var entered = Elections.enter(builder, context);
    runner = new JobRunner(node, entered, this::isAlone, context);
    return runner;
  }

  /**
   * Sets the callback that catches up on a cron job's run that was due before this instance's
   * scheduler started.
   */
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
    // A failed node does not notify its channels, so end the pending runNow calls here.
    var jobs = runner;
    if (event instanceof MemberlistFailedEvent && jobs != null) {
      jobs.manualRuns().nodeFailed();
    }
    if (ended && jobs != null) {
      queue(() -> publish(granted && memberlist.get().status() == Memberlist.Status.RUNNING));
    }
  }

  /**
   * Queues a task for the listeners' thread. If that thread cannot be created, the task stays
   * queued until a later task starts one.
   */
  private void queue(Runnable task) {
    try {
      listeners.execute(task);
    } catch (OutOfMemoryError noThread) {
      log.debug("The listeners of the coordinator role have no thread", noThread);
    }
  }

  private void publish(boolean held) {
    if (held == granted) {
      return;
    }
    granted = held;
    if (held) {
      TaggedInstances.warnIfUnnamed(memberlist.get());
    }
    var event = held ? new CoordinatorGrantedEvent(this) : new CoordinatorRevokedEvent(this);
    try {
      context.publishEvent(event);
    } catch (RuntimeException e) {
      log.error("A listener of {} failed", event.getClass().getSimpleName(), e);
    }
  }

  /**
   * Announces a corrected start time in the node's tags. Instances outside the election rank this
   * instance by that tag alone.
   */
  private void correctStart(long start) {
    if (!tags.announce(ServiceTags.SINCE, Long.toString(start))) {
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
    var entered = entered().orElse(null);
    if (entered != null) {
      var handedOver = entered.handOver();
      // Wait only briefly unless a job is running. In a test with virtual time, the hand-over
      // cannot progress while this call blocks, so a long wait would be wasted.
      await(handedOver, BRIEFLY);
      if (entered.isBusy()) {
        await(handedOver, properties.getHandOverTimeout());
      }
      var published = new CompletableFuture<Boolean>();
      queue(() -> published.complete(true));
      await(published, BRIEFLY);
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
    return runner != null && !stopped;
  }

  @Override
  public int getPhase() {
    return Phases.LIFECYCLE + 256; // Higher phases stop first, so this comes before the leave.
  }

  /**
   * Leaves the election now, rather than when this bean is closed. Leaving tells the successor
   * which runs became due since the hand-over, so it must not be delayed.
   */
  @Override
  public void afterWebServer() {
    var entered = runner;
    if (entered != null) {
      entered.leaveElection();
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    var entered = runner;
    if (entered != null) {
      entered.close();
    }
    listeners.shutdownNow();
  }
}
