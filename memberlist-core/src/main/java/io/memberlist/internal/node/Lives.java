package io.memberlist.internal.node;

import io.memberlist.Config;
import io.memberlist.Keyring;
import io.memberlist.Memberlist.Status;
import io.memberlist.Problem;
import io.memberlist.Problem.Code;
import io.memberlist.internal.guard.Guard;
import io.memberlist.internal.node.Life.Failure;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts and ends the lives of a node; only its configuration and its counts outlive them. */
final class Lives {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.state");

  /** How long a shutdown waits for a start that has not bound its ports yet. */
  private static final Duration UNBOUND_START = Duration.ofSeconds(5);

  private final Life.Source source;
  private final Measurements measurements;
  private final ReentrantLock lifecycle = new ReentrantLock();
  private volatile Config config;
  private volatile @Nullable Life current;
  private volatile boolean stopWanted;
  private volatile @Nullable Failure failure;

  Lives(Config config, Life.Source source) {
    this.config = config;
    this.source = source;
    measurements = new Measurements(config.metricsListener());
  }

  void start() {
    lifecycle.lock();
    try {
      if (status() != Status.STOPPED) {
        throw new IllegalStateException("node \"" + config.name() + "\" is already running");
      }
      release(current);
      failure = null;
      stopWanted = false;
      var fresh = source.open(config, measurements, this::ended);
      current = fresh;
      startOrForget(fresh);
    } finally {
      lifecycle.unlock();
    }
  }

  private void startOrForget(Life fresh) {
    boolean started = false;
    try {
      if (stopWanted) { // since before the life could be seen
        fresh.abandonStart(abandoned());
      }
      fresh.start();
      started = true;
    } finally {
      if (!started) {
        forget(fresh);
      }
    }
    if (stopWanted) {
      release(fresh);
      throw abandoned();
    }
  }

  private IllegalStateException abandoned() {
    return new IllegalStateException("node \"" + config.name() + "\" was shut down while starting");
  }

  void shutdown() {
    var life = current;
    if (life != null && life.member().place.inCore()) {
      throw new IllegalStateException(
          "shutdown waits for the protocol and cannot be called from AliveDelegate, getBroadcasts"
              + " or ackPayload");
    }
    stopWanted = true; // for a start in progress, which may hold the lock for as long as it likes
    life = current;
    if (life != null) {
      life.abandonStart(abandoned());
    }
    if (!lockForShutdown(life)) {
      return;
    }
    try {
      if (current == life || stopWanted) {
        release(current);
      }
    } finally {
      lifecycle.unlock();
    }
  }

  /**
   * Returns false if waiting could hang: the lock's holder waits for this thread, or a delegate
   * blocks the start. The holder then sees {@code stopWanted} and stops the node itself.
   */
  private boolean lockForShutdown(@Nullable Life life) {
    if (life == null) {
      return Guard.await(UNBOUND_START, left -> lifecycle.tryLock(left, TimeUnit.NANOSECONDS));
    }
    if (life.ownsCurrentThread()) {
      return lifecycle.tryLock();
    }
    lifecycle.lock();
    return true;
  }

  private void release(@Nullable Life life) {
    if (life != null) {
      life.shutdown();
      keepName(life.member().config().name());
      forget(life);
    }
  }

  private void forget(Life life) {
    var why = life.failure();
    if (why != null) {
      failure = why;
    }
    current = null;
  }

  /** A name that was chosen after a conflict is kept across restarts. */
  private void keepName(String name) {
    if (!name.equals(config.name())) {
      config = config.toBuilder().nameUnlessTaken(name).build();
    }
  }

  /** The life has ended by itself: everything of it is closed, and the application told. */
  private void ended(Life life, Throwable why) {
    lifecycle.lock();
    try {
      if (current != life) {
        return; // the application knows: its start has failed, or it has closed the node itself
      }
      release(life);
    } finally {
      lifecycle.unlock();
    }
    var events = life.member().config().events();
    if (events != null) {
      Guard.run(
          () -> events.notifyFailure(why),
          e -> log.error("A delegate failed to handle an event", e));
    }
  }

  /** The present life; null if there is none, or none any more. */
  @Nullable Life present() {
    var life = current;
    return life == null || life.over() ? null : life;
  }

  /** The present life, unless it is ending. */
  Life running() {
    var life = current;
    if (life == null || life.closing()) {
      throw notRunning();
    }
    return life;
  }

  IllegalStateException notRunning() {
    return new IllegalStateException("node \"" + config.name() + "\" is not running");
  }

  Status status() {
    var life = present();
    if (life == null) {
      return Status.STOPPED;
    }
    return life.member().core.left() ? Status.LEFT : Status.RUNNING;
  }

  /** Why the last life has ended by itself; null if it has not. */
  @Nullable Failure failure() {
    var life = current;
    var present = life == null ? null : life.failure();
    return present == null ? failure : present;
  }

  /** What is wrong with the present life; after the last one, that it has ended by itself. */
  List<Problem> problems() {
    var life = present();
    if (life != null) {
      return life.problems();
    }
    var end = failure();
    return end == null
        ? List.of()
        : List.of(
            new Problem(Code.ENDED, "The node stopped unexpectedly: " + end.why(), end.since()));
  }

  /** Of the present life, or of the next one. */
  Config config() {
    var life = current;
    return life == null ? config : life.member().config();
  }

  @Nullable Keyring keyring() {
    return config.keyring();
  }

  Measurements measurements() {
    return measurements;
  }
}
