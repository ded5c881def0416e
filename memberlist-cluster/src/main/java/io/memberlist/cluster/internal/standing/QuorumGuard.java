package io.memberlist.cluster.internal.standing;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.channel.Channel;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Tells an instance whether it may act on its member list. It may not after a pause, until the
 * other instances have confirmed that they know it, nor while it is in touch with too few of them.
 *
 * <p>It shares the channel of its user, who passes on what the handler and the watcher are told. So
 * whatever an instance sent before its confirmation has been handled by then. Messages whose first
 * byte is {@code 0x70} to {@code 0x7f} belong to this class.
 *
 * <p>The four queries may be called from any thread, all else only in turn with the channel.
 */
public final class QuorumGuard {

  /** What the coordinator or ownership supplies. It is called in turn with the channel. */
  public interface User {

    /** Returns the names of the other instances of the application that are alive or suspected. */
    Collection<String> instances();

    /**
     * Returns whether to confirm a caller that is in the member list. Until then, the caller asks
     * again and again. What this method sends reaches the caller before the answer.
     */
    default boolean acknowledges(String caller) {
      return true;
    }

    /** Says that {@link #isConfirmed} or {@link #hasMajority} has changed. */
    void standingChanged();

    /** Is called every {@link #TICK}, so that a user needs no periodic timer of its own. */
    default void tick() {}
  }

  /** How often the instance notes that it is running. */
  public static final Duration TICK = Duration.ofMillis(200);

  /** A longer time between two ticks is a pause. It is below the delay of a takeover. */
  private static final long PAUSE_NANOS = Duration.ofMillis(800).toNanos();

  private final Channel channel;
  private final User user;
  private final Heartbeat heartbeat;
  private final Majority majority;
  private final Confirmation confirmation;

  private volatile long lastTick;
  private volatile boolean confirmed;
  private volatile boolean inMajority;
  private final AtomicLong pauses = new AtomicLong();

  /**
   * Creates an instance that has no quorum before {@link #started}.
   *
   * @param minMembers how many instances make a majority, the local one included; with 1, nothing
   *     is sent except after a pause
   */
  public QuorumGuard(Memberlist node, Channel channel, int minMembers, User user) {
    this.channel = channel;
    this.user = user;
    this.heartbeat = new Heartbeat(node, channel, user);
    this.majority = new Majority(heartbeat, minMembers);
    this.confirmation = new Confirmation(heartbeat);
  }

  /** Returns whether the instance is awake, confirmed and in a majority. Allocates nothing. */
  public boolean isGood() {
    // A tick withdraws the confirmation before it notes the time, so the time is read first.
    return isAwake() && confirmed && inMajority;
  }

  /** Returns false from the moment that a pause ends until the others have confirmed. */
  public boolean isConfirmed() {
    return isAwake() && confirmed;
  }

  /** Returns whether enough instances answer. It turns false within two seconds of a cut. */
  public boolean hasMajority() {
    return inMajority;
  }

  /** Returns how many pauses have been noticed. */
  public long pauses() {
    return pauses.get();
  }

  private boolean isAwake() {
    long tick = lastTick;
    long age = channel.nanoTime() - tick;
    return age >= 0 && age < PAUSE_NANOS && channel.isRunning();
  }

  /** Begins a run of the node. The user is not told of this change. */
  public void started() {
    heartbeat.reset();
    majority.reset();
    confirmation.reset();
    inMajority = majority.isHeld();
    confirmed = true;
    lastTick = channel.nanoTime();
    channel.schedule(TICK, this::tick);
  }

  /** Withdraws the confirmation until the others have answered anew, as after a pause. */
  public void confirm() {
    confirmation.begin(channel.nanoTime());
    update();
  }

  /** Says that {@link User#instances} may have changed. */
  public void membersChanged() {
    update();
  }

  /** Handles a message, and returns false if it is the user's. */
  public boolean received(String sender, byte[] message) {
    heartbeat.heardFrom(sender);
    if (!Heartbeat.isOwn(message)) {
      return false;
    }
    if (Heartbeat.isAlarm(message)) {
      majority.alarmed(channel.nanoTime());
    } else {
      heartbeat.received(sender, message);
    }
    update();
    return true;
  }

  /** Says that a member cannot answer. It then counts for as long as it is not suspected. */
  public void refused(Node member) {
    heartbeat.refused(member);
    update();
  }

  private void tick() {
    channel.schedule(TICK, this::tick);
    update();
    long now = channel.nanoTime();
    heartbeat.forgetFormerMembers();
    majority.tick(now);
    confirmation.tick(now);
    user.tick();
  }

  private void update() {
    long now = channel.nanoTime();
    boolean paused = now - lastTick >= PAUSE_NANOS;
    boolean wasConfirmed = confirmed;
    boolean wasInMajority = inMajority;
    if (paused) {
      confirmed = false;
      pauses.incrementAndGet();
      majority.woke(now);
      confirmation.begin(now);
    }
    lastTick = now;
    majority.update(now);
    if (majority.isHeld() && !wasInMajority) {
      // Those who have not answered yet may still take this instance for dead.
      confirmation.begin(now);
    }
    confirmed = !paused && confirmation.isComplete(now);
    inMajority = majority.isHeld();
    if (confirmed != wasConfirmed || inMajority != wasInMajority) {
      user.standingChanged();
    }
  }
}
