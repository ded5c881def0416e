package io.memberlist.spring.internal.jobs;

import io.memberlist.Memberlist;
import io.memberlist.cluster.Coordinator;
import io.memberlist.spring.cluster.CoordinatorGrantedEvent;
import io.memberlist.spring.cluster.CoordinatorRevokedEvent;
import io.memberlist.spring.internal.beans.ApplicationThreads;
import io.memberlist.spring.internal.config.TestMode;
import io.memberlist.spring.internal.instances.SoleInstance;
import io.memberlist.spring.internal.node.access.NonWebApplication;
import io.memberlist.spring.internal.node.tags.AnnouncedTags;
import io.memberlist.spring.internal.node.tags.InstanceState;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor.DiscardPolicy;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ConfigurableApplicationContext;

/** This instance's part in the election, from its entry to the hand-over. */
final class Candidacy {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.coordinator");

  private static final Duration BRIEFLY = Duration.ofSeconds(1);

  private final BooleanSupplier keptOut;
  private final NodeCoordinator bean;
  private final Memberlist node;
  private final MemberlistCoordinatorProperties properties;
  private final TaggedInstances instances;
  private final ConfigurableApplicationContext context;
  private final @Nullable SoleInstance sole;
  private final ThreadPoolExecutor listeners;
  private final JobRunner runner;

  /**
   * True if the listeners were last told that this instance is the coordinator. Confined to the
   * listeners' thread.
   */
  private boolean granted;

  /** Enters the election. */
  Candidacy(
      NodeCoordinator bean,
      Memberlist node,
      MemberlistCoordinatorProperties properties,
      AnnouncedTags tags,
      InstanceState state,
      ConfigurableApplicationContext context) {
    this.bean = bean;
    this.node = node;
    this.properties = properties;
    keptOut = state::isKeptOutByKey;
    instances = new TaggedInstances(node, tags, state, context);
    this.context = context;
    sole = SoleInstance.in(context.getEnvironment());
    var threads = ApplicationThreads.of(context).numbered("memberlist-coordinator-");
    listeners =
        new ThreadPoolExecutor(
            0, 1, 10, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), threads, new DiscardPolicy());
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
            .missed(task -> threads.newThread(task).start(), bean::makeUp);
    if (!TestMode.isOn(context.getEnvironment())) {
      builder.joinWait(properties.getJoinWait(), state::isSearching);
    }
    runner = new JobRunner(node, Elections.enter(builder, context), this::isAlone, context);
    runner.election().prolongJoinWaitWhile(state::isKeptOutByKey);
    state.jobsWaitWhile(runner.election()::awaitsJoin);
  }

  JobRunner runner() {
    return runner;
  }

  Coordinator election() {
    return runner.coordinator();
  }

  boolean isCoordinator() {
    return election().isCoordinator() || soleName().isPresent();
  }

  Optional<String> current() {
    return soleName().or(election()::current);
  }

  private boolean isAlone() {
    return sole != null && !bean.isStopped() && sole.isAlone(node);
  }

  private Optional<String> soleName() {
    return isAlone() && node.status() == Memberlist.Status.RUNNING
        ? Optional.of(node.config().name())
        : Optional.empty();
  }

  /** Waits up to a second to learn who the coordinator is, if the member list suggests one. */
  void awaitCoordinator() {
    long end = System.nanoTime() + BRIEFLY.toNanos();
    while (election().current().isEmpty()
        && !isAlone()
        && instances.oldest(properties.getSettleTime(), properties.getMinMembers()).isPresent()
        && System.nanoTime() - end < 0) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(2));
    }
  }

  void nodeEnded() {
    queue(() -> publish(granted && node.status() == Memberlist.Status.RUNNING));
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
    // A node without the tags cannot find the others, so its role would mean nothing.
    if (held == granted || (held && !bean.isRequired() && !instances.isNamed())) {
      return;
    }
    granted = held;
    var event = held ? new CoordinatorGrantedEvent(bean) : new CoordinatorRevokedEvent(bean);
    try {
      context.publishEvent(event);
    } catch (RuntimeException e) {
      log.error("A listener of {} failed", event.getClass().getSimpleName(), e);
    }
  }

  /** Hands over the role, after waiting for running jobs. */
  void handOver() {
    var handedOver = election().handOver();
    // Wait only briefly unless a job is running. In a test with virtual time, the hand-over
    // cannot progress while this call blocks, so a long wait would be wasted.
    await(handedOver, BRIEFLY);
    if (election().isBusy()) {
      await(handedOver, properties.getHandOverTimeout());
    }
    var published = new CompletableFuture<Boolean>();
    queue(() -> published.complete(true));
    await(published, BRIEFLY);
  }

  /**
   * Keeps the calls of an application without a web server from being lost at its exit, because
   * they may be all that it was started for.
   */
  void finishCalls() {
    if (context.isClosed() && NonWebApplication.isPresentIn(context)) {
      runner.manualRuns().awaitDelivery();
      if (properties.getMinMembers() == 1 && !keptOut.getAsBoolean()) {
        runner.makeLastCalls();
      }
    }
  }

  private static void await(Future<?> end, Duration limit) {
    try {
      end.get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      log.debug("The application stops without waiting any longer for the coordinator", e);
    }
  }

  void close() {
    runner.close();
    listeners.shutdownNow();
  }
}
