package io.memberlist.spring.internal.jobs;

import io.memberlist.Memberlist;
import io.memberlist.cluster.Coordinator;
import io.memberlist.cluster.Job;
import io.memberlist.cluster.RunNowException;
import io.memberlist.cluster.internal.CodeRun;
import io.memberlist.cluster.internal.runnow.RunFailures;
import io.memberlist.spring.cluster.CoordinatorGrantedEvent;
import io.memberlist.spring.cluster.CoordinatorRevokedEvent;
import io.memberlist.spring.cluster.MemberlistCoordinator;
import io.memberlist.spring.event.MemberlistEvent;
import io.memberlist.spring.event.MemberlistFailedEvent;
import io.memberlist.spring.event.MemberlistStartedEvent;
import io.memberlist.spring.event.MemberlistStoppedEvent;
import io.memberlist.spring.internal.beans.Listeners;
import io.memberlist.spring.internal.beans.OwnListener;
import io.memberlist.spring.internal.node.access.NodeUser;
import io.memberlist.spring.internal.node.access.Phases;
import io.memberlist.spring.internal.node.tags.AnnouncedTags;
import io.memberlist.spring.internal.node.tags.Identity;
import io.memberlist.spring.internal.node.tags.InstanceState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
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

  private final Supplier<Optional<Memberlist>> memberlist;
  private final MemberlistCoordinatorProperties properties;
  private final AnnouncedTags tags;
  private final InstanceState state;
  private final ConfigurableApplicationContext context;
  private volatile @Nullable Candidacy candidacy;
  private volatile boolean wanted;
  private volatile boolean required;
  private volatile boolean stopped;
  private boolean closed;

  /**
   * Creates an instance with no coordinator selected yet.
   *
   * @param memberlist the node, unless it can never start; looked up when it is needed
   * @param tags the node's tags, in which the start time is corrected if this host's clock is
   *     behind
   * @param context is notified when this instance gains or loses the coordinator role
   */
  NodeCoordinator(
      Supplier<Optional<Memberlist>> memberlist,
      MemberlistCoordinatorProperties properties,
      AnnouncedTags tags,
      InstanceState state,
      ConfigurableApplicationContext context) {
    this.memberlist = memberlist;
    this.properties = properties;
    this.tags = tags;
    this.state = state;
    this.context = context;
  }

  /**
   * Enters the election before the node starts, if the application injects this bean or listens for
   * its events. An instance that entered at its first call might find nobody left who knows of
   * earlier runs.
   */
  @Override
  public void afterSingletonsInstantiated() {
    if (Injections.exist(context.getBeanFactory())
        || Listeners.name(context, CoordinatorGrantedEvent.class)
        || Listeners.name(context, CoordinatorRevokedEvent.class)) {
      require();
      enter();
    } else if (Injections.mayComeFromQuartz(context.getBeanFactory())) {
      Identity.in(context).addTagsIfPossible();
      enter();
    } else if (Listeners.exist(context, CoordinatorGrantedEvent.class)) {
      enter(); // A listener of all events does not show that the application needs the role.
    }
  }

  @Override
  public boolean isCoordinator() {
    CodeRun.askedForWork();
    require();
    var entered = consult();
    return entered != null && entered.isCoordinator();
  }

  @Override
  public Optional<String> current() {
    require();
    return consulted();
  }

  private Optional<String> consulted() {
    var entered = consult();
    return entered == null ? Optional.empty() : entered.current();
  }

  @Override
  public void runOnce(String job, Instant due, Runnable work) {
    CodeRun.askedForWork();
    require();
    var entered = enter();
    if (entered != null) {
      entered.runner().runOnce(job, due, work);
    }
  }

  @Override
  public CompletableFuture<Job.Run> runNow(String name) {
    Objects.requireNonNull(name, "name");
    Identity.in(context).addTagsIfPossible(); // The endpoint calls this too.
    var entered = enter();
    return entered != null
        ? entered.runner().manualRuns().runNow(name)
        : CompletableFuture.failedFuture(
            RunFailures.of(RunNowException.Reason.NO_INSTANCE, name, ""));
  }

  @Override
  public List<Job> jobs() {
    var entered = consult();
    return entered == null ? List.of() : entered.election().jobs();
  }

  @Override
  public Optional<String> peek() {
    return wanted
        ? consulted()
        : memberlist
            .get()
            .flatMap(node ->
                new TaggedInstances(node, tags, state, context)
                    .oldest(properties.getSettleTime(), properties.getMinMembers()));
  }

  @Override
  public long skipped() {
    var entered = candidacy;
    return entered == null ? 0 : entered.election().skipped();
  }

  @Override
  public Duration vacancy() {
    var entered = candidacy;
    return entered == null ? Duration.ZERO : entered.election().vacancy();
  }

  /** Says that the application relies on the coordinator, which the endpoint does not. */
  private void require() {
    if (!required) {
      memberlist.get().ifPresent(node -> Identity.in(context).requireTags("the coordinator", node));
      required = true;
    }
  }

  /** Returns the candidacy, entering the election first if the node is running. */
  private @Nullable Candidacy consult() {
    if (candidacy != null
        || memberlist.get().filter(node -> node.status() == Memberlist.Status.RUNNING).isEmpty()) {
      return candidacy;
    }
    var entered = enter();
    if (entered != null) {
      entered.awaitCoordinator();
    }
    return entered;
  }

  /** Enters the election, and returns it unless {@link #enter} returns null. */
  public Optional<Coordinator> election() {
    require();
    var entered = enter();
    return entered == null ? Optional.empty() : Optional.of(entered.election());
  }

  /** Enters the election, and returns the runner of jobs unless {@link #enter} returns null. */
  Optional<JobRunner> runner() {
    require();
    var entered = enter();
    return entered == null ? Optional.empty() : Optional.of(entered.runner());
  }

  /**
   * Enters the election if necessary. Beans are looked up outside the lock, because a thread that
   * is creating them may need this lock.
   *
   * @return null if there is no node that can start, or if this bean was closed before it entered
   */
  private @Nullable Candidacy enter() {
    if (candidacy == null) {
      var node = memberlist.get().orElse(null);
      var created = create(node);
      if (node != null && created != null) {
        JobsStatus.register(context.getBeanFactory(), node, created.runner());
        Interruption.register(context, created.runner().election());
        created.runner().registerMeters();
      }
    }
    return candidacy;
  }

  private synchronized @Nullable Candidacy create(@Nullable Memberlist node) {
    wanted = true;
    if (candidacy != null || closed || node == null) {
      return null;
    }
    candidacy = new Candidacy(this, node, properties, tags, state, context);
    return candidacy;
  }

  boolean isRequired() {
    return required;
  }

  boolean isStopped() {
    return stopped;
  }

  /** Catches up on a cron job's run that was due before this instance's scheduler started. */
  void makeUp(String job, Instant due) {
    var entered = candidacy;
    if (entered != null) {
      entered.runner().makeUp(job, due);
    }
  }

  @Override
  public void onApplicationEvent(MemberlistEvent event) {
    boolean ended =
        event instanceof MemberlistStoppedEvent || event instanceof MemberlistFailedEvent;
    if (wanted && (ended || event instanceof MemberlistStartedEvent)) {
      enter();
    }
    var entered = candidacy;
    if (ended && entered != null) {
      entered.nodeEnded();
    }
  }

  @Override
  public void start() {
    stopped = false;
  }

  /** Hands over the role after waiting for running jobs, and sees to the calls that still wait. */
  @Override
  public void stop() {
    stopped = true;
    var entered = candidacy;
    if (entered != null) {
      entered.handOver();
      entered.finishCalls();
    }
  }

  @Override
  public boolean isRunning() {
    return candidacy != null && !stopped;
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
    var entered = candidacy;
    if (entered != null) {
      entered.runner().leaveElection();
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    var entered = candidacy;
    if (entered != null) {
      entered.close();
    }
  }
}
