package io.memberlist.internal.node;

import io.memberlist.Config;
import io.memberlist.Keyring;
import io.memberlist.Memberlist.Status;
import io.memberlist.Problem;
import io.memberlist.Problem.Code;
import io.memberlist.internal.channel.Channels;
import io.memberlist.internal.guard.Guard;
import io.memberlist.internal.node.Session.Failure;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts and stops the sessions of a node. Only the configuration, the counters and the open
 * channels outlive a session.
 *
 * <p>One lock serialises start and shutdown. Because a start calls delegates while it holds the
 * lock, and delegates may call {@code shutdown}, a shutdown first sets {@code stopRequested} and
 * aborts the start. If it then cannot safely wait for the lock, it leaves the rest to the lock's
 * holder. Reading the status never takes the lock.
 */
final class NodeLifecycle {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.state");

  /** How long a shutdown waits for a start that has not bound its ports yet. */
  private static final Duration BIND_TIMEOUT = Duration.ofSeconds(5);

  /** A start may come from a web request, whose loader must not outlive it in our threads. */
  private final @Nullable ClassLoader loader = Thread.currentThread().getContextClassLoader();

  private final Session.Factory sessionFactory;
  private final Measurements measurements;
  private final ReentrantLock lock = new ReentrantLock();
  private final Channels channels = new Channels();
  private final AtomicLong starts = new AtomicLong();
  private volatile Config config;
  private volatile @Nullable Session current;
  private volatile boolean stopRequested;
  private volatile boolean failsIfDefaultNameIsTaken;
  private volatile @Nullable Failure failure;

  NodeLifecycle(Config config, Session.Factory sessionFactory) {
    this.config = config;
    this.sessionFactory = sessionFactory;
    measurements = Measurements.of(config);
  }

  void start() {
    lock.lock();
    try {
      if (status() != Status.STOPPED) {
        throw new IllegalStateException("node \"" + config.name() + "\" is already running");
      }
      stopSession(current);
      failure = null;
      stopRequested = false;
      starts.incrementAndGet();
      var delegate = config.delegate();
      if (delegate != null) {
        delegate.beforeStart();
      }
      Guard.withClassLoader(loader, this::openAndStartSession);
    } finally {
      lock.unlock();
    }
  }

  void failIfDefaultNameIsTaken() {
    failsIfDefaultNameIsTaken = true;
  }

  private Session openAndStartSession() {
    var session = sessionFactory.open(config, measurements, this::onSessionFailed);
    channels.attach(session.localNode().channels);
    if (failsIfDefaultNameIsTaken && !Config.keepsName(config)) {
      var unused = session.localNode().nameTaken.thenAccept(session::fail);
    }
    current = session;
    startSession(session);
    return session;
  }

  private void startSession(Session session) {
    boolean started = false;
    try {
      if (stopRequested) { // a shutdown began before this session was visible to it
        session.abortStart(startAborted());
      }
      session.start();
      started = true;
    } finally {
      if (!started) {
        clearSession(session);
      }
    }
    if (stopRequested) {
      stopSession(session);
      throw startAborted();
    }
  }

  private IllegalStateException startAborted() {
    return new IllegalStateException("node \"" + config.name() + "\" was shut down while starting");
  }

  void shutdown() {
    var session = current;
    if (session != null && session.localNode().runtime.inProtocolThread()) {
      throw new IllegalStateException(
          "shutdown waits for the protocol and cannot be called from AliveDelegate, getBroadcasts"
              + " or ackPayload");
    }
    stopRequested = true; // a start in progress may hold the lock indefinitely, but sees this
    session = current;
    if (session != null) {
      session.abortStart(startAborted());
    }
    if (!lockForShutdown(session)) {
      return;
    }
    try {
      if (current == session || stopRequested) {
        drainChannels();
        stopSession(current);
      }
    } finally {
      lock.unlock();
    }
  }

  /**
   * Lets the channels deliver their last messages. An earlier interrupt is set aside meanwhile,
   * because it is often the reason for the shutdown, and would end every wait at once.
   */
  private void drainChannels() {
    var session = present();
    if (session != null) {
      boolean interrupted = Thread.interrupted();
      Guard.run(
          session.localNode().channels::drainForShutdown,
          e -> log.error("Channels could not deliver their last messages", e));
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /**
   * Takes the lock, or returns false if waiting could hang because the lock's holder waits for this
   * thread or a delegate blocks the start. The holder then sees {@code stopRequested} and stops the
   * node itself.
   */
  private boolean lockForShutdown(@Nullable Session session) {
    if (session == null) {
      return Guard.awaitUninterruptibly(
          BIND_TIMEOUT, remaining -> lock.tryLock(remaining, TimeUnit.NANOSECONDS));
    }
    if (session.ownsCurrentThread()) {
      return lock.tryLock();
    }
    lock.lock();
    return true;
  }

  private void stopSession(@Nullable Session session) {
    if (session != null) {
      session.shutdown();
      keepName(session.localNode().config().name());
      clearSession(session);
    }
  }

  private void clearSession(Session session) {
    var cause = session.failure();
    if (cause != null) {
      failure = cause;
    }
    current = null;
  }

  /** Keeps a name that was chosen after a conflict across restarts. */
  private void keepName(String name) {
    if (!name.equals(config.name())) {
      config = config.toBuilder().nameUnlessTaken(name).build();
    }
  }

  /** Cleans up after a session that has failed, and notifies the application. */
  private void onSessionFailed(Session session, Throwable cause) {
    boolean known; // if the application's start failed, or it has shut the node down
    lock.lock();
    try {
      known = current != session;
      if (!known) {
        stopSession(session);
      }
    } finally {
      lock.unlock();
    }
    // This comes first, because the delegate may start the node again.
    session.localNode().channels.failed(e -> log.error("A channel could not end its calls", e));
    var events = session.localNode().config().events();
    if (events != null && !known) {
      Guard.run(
          () -> events.notifyFailure(cause),
          e -> log.error("A delegate failed to handle an event", e));
    }
  }

  /** Returns the current session, or null if there is none or it has failed. */
  @Nullable Session present() {
    var session = current;
    return session == null || session.hasFailed() ? null : session;
  }

  /** Returns the current session, or throws if there is none or it is closing. */
  Session running() {
    var session = current;
    if (session == null || session.isClosing()) {
      throw notRunning();
    }
    return session;
  }

  IllegalStateException notRunning() {
    var text = "node \"" + config.name() + "\" is not running";
    return new IllegalStateException(
        starts.get() > 0
            ? text
            : text
                + " yet. It runs after start(), which Spring Boot calls once all beans have been"
                + " created. Move this call, in Spring to a listener of MemberlistStartedEvent."
                + " Until then, config().name() has its name, but an instance without"
                + " memberlist.name may still be renamed when it joins");
  }

  /** Each session counts its changes from 0, so the upper bits hold the number of the session. */
  long membershipVersion() {
    long start = starts.get();
    var session = present();
    if (session == null || start != starts.get()) {
      return 0;
    }
    return (start << 36) + session.localNode().runner.view().membershipVersion();
  }

  Status status() {
    var session = present();
    if (session == null) {
      return Status.STOPPED;
    }
    return session.localNode().runner.hasLeft() ? Status.LEFT : Status.RUNNING;
  }

  /** Returns the failure of the latest session, or null if it did not fail. */
  @Nullable Failure failure() {
    var session = current;
    var sessionFailure = session == null ? null : session.failure();
    return sessionFailure == null ? failure : sessionFailure;
  }

  /** Returns the problems of the current session, or the failure that ended the last one. */
  List<Problem> problems() {
    var session = present();
    if (session != null) {
      return session.problems();
    }
    var lastFailure = failure();
    return lastFailure == null
        ? List.of()
        : List.of(
            new Problem(
                Code.ENDED,
                "The node stopped unexpectedly: " + lastFailure.cause(),
                lastFailure.since()));
  }

  /** Returns the configuration of the current session, or that of the next one. */
  Config config() {
    var session = current;
    return session == null ? config : session.localNode().config();
  }

  @Nullable Keyring keyring() {
    return config.keyring();
  }

  Channels channels() {
    return channels;
  }

  Measurements measurements() {
    return measurements;
  }
}
