package io.memberlist.spring.internal.node.lifecycle;

import io.memberlist.EventDelegate;
import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.OperationTimeoutException;
import io.memberlist.cluster.internal.handoff.HandOff;
import io.memberlist.internal.guard.CleanThreads;
import io.memberlist.spring.autoconfigure.MemberlistLifecycle;
import io.memberlist.spring.autoconfigure.MemberlistProperties;
import io.memberlist.spring.event.MemberlistStartedEvent;
import io.memberlist.spring.internal.config.MockedNodes;
import io.memberlist.spring.internal.config.checks.Durations;
import io.memberlist.spring.internal.node.access.Phases;
import io.memberlist.spring.internal.node.delegates.NodeDelegate;
import io.memberlist.spring.internal.node.events.EventQueue;
import io.memberlist.spring.internal.node.join.JoinBoard;
import io.memberlist.spring.internal.node.join.JoinStatus;
import io.memberlist.spring.internal.node.join.JoinTask;
import io.memberlist.spring.internal.node.join.Seeds;
import io.memberlist.spring.internal.node.join.UnfinishedJoin;
import io.memberlist.spring.internal.node.tags.MemberlistDiscoveryProperties;
import io.memberlist.spring.internal.node.tags.ServiceAnnouncement;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryAware;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.core.env.Environment;

/**
 * Starts the node and its join, restarts it after a failure, and leaves the cluster. It is not
 * final, because an application's aspect may select it.
 */
public class JoiningLifecycle extends MemberlistLifecycle implements BeanFactoryAware {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.lifecycle");

  private final Memberlist memberlist;

  // Transient, so that a JSON mapper that reads fields does not reach the encryption keys.
  private final transient MemberlistProperties properties;

  private final Seeds seeds;
  private final EventQueue events;
  private final JoinBoard board;
  private final Environment environment;
  private final CleanThreads cleanThreads = CleanThreads.withCurrentLoader();
  private final @Nullable KeepAliveThread keepAlive;
  private final NodeRestarter restarter;
  private volatile @Nullable JoinTask join;
  private volatile @Nullable BeanFactory beans;
  private volatile boolean running;
  private volatile boolean left;

  public JoiningLifecycle(
      Memberlist memberlist,
      MemberlistProperties properties,
      Seeds seeds,
      EventQueue events,
      JoinBoard board,
      Environment environment,
      @Nullable KeepAliveThread keepAlive) {
    this.memberlist = memberlist;
    this.properties = properties;
    this.seeds = seeds;
    this.events = events;
    this.board = board;
    this.environment = environment;
    this.keepAlive = keepAlive;
    this.restarter =
        new NodeRestarter(
            properties.getJoin().getRetry().toBackoff(),
            () -> {
              if (running && memberlist.status() == Memberlist.Status.STOPPED) {
                start(false);
              }
            });
  }

  @Override
  public void setBeanFactory(BeanFactory beanFactory) {
    beans = beanFactory;
  }

  @Override
  public boolean isAutoStartup() {
    return properties.isAutoStartup();
  }

  @Override
  public void start() {
    start(properties.getJoin().isFailFast());
    var task = join;
    var factory = beans;
    if (task != null && factory != null && factory.containsBean("memberlistInstances")) {
      task.awaitFirstAttempt(factory.getBean(MemberlistDiscoveryProperties.class).getJoinWait());
    }
  }

  @Override
  public void startInBackground() {
    start(false);
  }

  private void start(boolean waitForJoin) {
    if (MockedNodes.isMock(memberlist)) {
      return;
    }
    warnIfLeaveExceedsShutdownTimeout();
    if (memberlist.status() == Memberlist.Status.LEFT) {
      memberlist.shutdown();
    }
    // Resets the join status, so that ownership does not rely on a join from before a restart.
    board.update(status -> JoinStatus.initial(seeds.configured()));
    // While the node is searching for its seeds, the coordinator holds scheduled jobs back. Set
    // that now, so that no job runs between the node's start and its join.
    boolean hasSeeds = seeds.any();
    board.searchingWhile(() -> hasSeeds);
    try {
      if (memberlist.status() == Memberlist.Status.STOPPED) {
        left = false;
        memberlist.start();
      }
    } finally {
      board.expectStart(false);
    }
    running = true;
    boolean autoConfigured = memberlist.config().delegate() instanceof NodeDelegate;
    StartupLog.log(memberlist, autoConfigured ? properties.getPreset() : null, seeds.configured());
    InetSocketAddress address = memberlist.localNode().address();
    events.add(origin -> new MemberlistStartedEvent(origin, address));
    var membersThatLeft = seeds.membersThatLeft();
    if (!membersThatLeft.isEmpty()) {
      memberlist.join(membersThatLeft); // Returns at once.
    }
    // Ask again, because a restart may have added seeds: the members saved in the peers file.
    if (seeds.any()) {
      join(waitForJoin);
    } else {
      board.attemptEnded();
    }
    if (keepAlive != null && properties.isKeepAlive()) {
      keepAlive.begin();
    }
    var factory = beans;
    if (running && factory != null) {
      factory.getBeanProvider(ServiceAnnouncement.class).ifUnique(a -> a.nodeStarted(memberlist));
    }
  }

  /**
   * Returns the delegate that restarts a failed node. The delegate blocks, so it must come after
   * all other event delegates. It is not a bean, because a Config bean that injects all delegates
   * would then form a cycle.
   */
  public static EventDelegate restartOnFailure(ObjectProvider<JoiningLifecycle> lifecycle) {
    return new EventDelegate() {
      @Override
      public void notifyLeave(Node node) {
        lifecycle.ifUnique(bean -> bean.onLeave(node));
      }

      @Override
      public void notifyFailure(Throwable why) {
        lifecycle.ifUnique(JoiningLifecycle::onFailure);
      }
    };
  }

  /**
   * Notes this node's own leave. Like the next method, it is not private: a proxy must pass it on.
   */
  void onLeave(Node node) {
    // Check the status too: a node that is renamed after a name conflict also reports a leave, for
    // its old name, but goes on running.
    if (node.name().equals(memberlist.config().name())
        && memberlist.status() != Memberlist.Status.RUNNING) {
      left = true;
    }
  }

  /** Restarts the failed node, unless it had left, is being stopped, or restarts are disabled. */
  void onFailure() {
    cancelJoin();
    if (running && !left && properties.isRestart()) {
      restarter.restart();
    }
  }

  private void join(boolean wait) {
    var task =
        new JoinTask(
            memberlist,
            seeds,
            properties.getJoin(),
            properties.getJoin().getRetry().toBackoff(),
            events,
            board,
            cleanThreads.named(memberlist.config().name(), "join"));
    join = task;
    task.start();
    if (!wait) {
      return;
    }
    try {
      task.await();
    } catch (RuntimeException e) {
      stop();
      MemberlistShutdownLifecycle.shutDown(memberlist, events);
      throw e;
    }
  }

  private void warnIfLeaveExceedsShutdownTimeout() {
    var leave = properties.getLeave();
    var sum = leave.getTimeout().plus(leave.getPropagationDelay());
    var configured = environment.getProperty("spring.lifecycle.timeout-per-shutdown-phase");
    var phaseTimeout =
        configured == null || configured.isEmpty()
            ? Duration.ofSeconds(30)
            : DurationStyle.detectAndParse(configured);
    if (leave.isEnabled() && sum.compareTo(phaseTimeout) >= 0) {
      log.warn(
          "memberlist.leave.timeout + memberlist.leave.propagation-delay ({}) is not below"
              + " spring.lifecycle.timeout-per-shutdown-phase ({}); the leave may be cut off.",
          Durations.format(sum),
          Durations.format(phaseTimeout));
    }
  }

  @Override
  public void cancelJoin() {
    var task = join;
    join = null;
    if (task != null) {
      task.cancel();
      // Once no attempt is scheduled, ownership counts an instance that knows another member as
      // joined. An instance that is stopping keeps its status, so that it takes no keys.
      if (running) {
        board.joinCancelled();
      }
    }
  }

  /** Leaves on a separate thread, so that other beans in the same phase can stop concurrently. */
  @Override
  public void stop(Runnable callback) {
    Runnable task =
        () -> {
          try {
            stop();
          } finally {
            callback.run();
          }
        };
    var threads = cleanThreads.named(memberlist.config().name(), "leave");
    HandOff.orRunHere(body -> threads.newThread(body).start(), task);
  }

  @Override
  public void stop() {
    running = false;
    restarter.cancel();
    var task = join;
    var timeout = properties.getLeave().getTimeout();
    if (task != null && memberlist.status() == Memberlist.Status.RUNNING) {
      timeout =
          UnfinishedJoin.await(
              task, board, memberlist, beans, timeout, properties.getJoin().isFailFast());
    }
    cancelJoin();
    leave(timeout);
  }

  private void leave(Duration timeout) {
    if (!properties.getLeave().isEnabled() || memberlist.status() != Memberlist.Status.RUNNING) {
      return;
    }
    boolean others = memberlist.numMembers() > 1;
    try {
      memberlist.leave(timeout);
    } catch (OperationTimeoutException e) {
      log.info("Some members may not know that this node has left: {}", e.getMessage());
    } catch (RuntimeException e) {
      log.warn("Leaving the cluster failed", e);
      return;
    }
    if (others) {
      awaitPropagation();
    }
  }

  private void awaitPropagation() {
    try {
      TimeUnit.NANOSECONDS.sleep(properties.getLeave().getPropagationDelay().toNanos());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Returns whether this lifecycle is running. If auto-startup is disabled, a manually started node
   * also counts, so that it leaves the cluster on shutdown.
   */
  @Override
  public boolean isRunning() {
    return running
        || !properties.isAutoStartup() && memberlist.status() == Memberlist.Status.RUNNING;
  }

  @Override
  public int getPhase() {
    return Phases.LIFECYCLE;
  }
}
