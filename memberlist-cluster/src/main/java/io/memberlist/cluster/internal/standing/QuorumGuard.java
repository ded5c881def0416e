package io.memberlist.cluster.internal.standing;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.channel.Channel;
import io.memberlist.internal.Ticking;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Tells an instance whether it may act on its member list. It may not while it can reach too few
 * instances, nor after a process pause until the other instances have confirmed that they know it.
 *
 * <p>The guard shares the channel of its {@link User}, which forwards the channel's callbacks to
 * it. So when a peer's confirmation arrives, the peer's earlier messages have already been handled.
 * Messages whose first byte is {@code 0x70} to {@code 0x7f} belong to this class.
 *
 * <p>{@link #isGood}, {@link #isConfirmed}, {@link #hasMajority} and {@link #pauses()} are
 * thread-safe. Call the other methods only from the channel's callbacks and tasks.
 */
public final class QuorumGuard {

  /**
   * The feature that uses the guard: the coordinator election or key ownership. The guard calls it
   * only from the channel's callbacks and tasks, which run one at a time.
   */
  public interface User {

    /** Returns the names of the other instances of the application that are alive or suspected. */
    Collection<String> instances();

    /**
     * Returns whether the guard may confirm to the peer {@code caller} that the peer is in the
     * local member list. Return false to delay that confirmation; a peer that needs it asks again.
     * Any message that an implementation sends on the channel here arrives before the guard's
     * answer.
     */
    default boolean acknowledges(String caller) {
      return true;
    }

    /** Called when {@link #isConfirmed} or {@link #hasMajority} has changed. */
    void standingChanged();

    /**
     * Called every {@link #TICK}, so that the implementing class needs no periodic timer of its
     * own.
     */
    default void tick() {}
  }

  /**
   * The period of the timer that detects process pauses and asks other instances whether they still
   * list this one as a member.
   */
  public static final Duration TICK = Duration.ofMillis(200);

  /**
   * A gap this long between calls of {@link #update}, which the timer makes every {@link #TICK},
   * counts as a process pause, such as a long garbage collection. It is shorter than the 1 s that
   * another instance waits by default before it takes over this instance's keys.
   */
  private static final long PAUSE_NANOS = Duration.ofMillis(800).toNanos();

  private final Channel channel;
  private final User user;
  private final Heartbeat heartbeat;
  private final Majority majority;
  private final Confirmation confirmation;

  private Channel.Timer timer = () -> {};
  private volatile long lastTick;
  private volatile boolean confirmed;
  private volatile boolean inMajority;
  private final AtomicLong pauses = new AtomicLong();

  /**
   * Creates a guard, which reports no quorum until {@link #started} is called.
   *
   * @param minMembers how many instances make a majority, the local one included; with 1, the guard
   *     polls the other instances only after a process pause or a call of {@link #confirm}
   */
  public QuorumGuard(Memberlist node, Channel channel, int minMembers, User user) {
    this.channel = channel;
    this.user = user;
    this.heartbeat = new Heartbeat(node, channel, user);
    this.majority = new Majority(heartbeat, minMembers);
    this.confirmation = new Confirmation(heartbeat);
  }

  /**
   * Returns whether this instance may trust its member list: its process has not just been paused,
   * it is not waiting for other instances to confirm that they list it as a member, and it can
   * reach a majority. Allocates nothing.
   */
  public boolean isGood() {
    // isAwake() must come first. After a process pause, update() sets confirmed to false before it
    // makes isAwake() true again, so this order never reads confirmed's value from before the
    // pause.
    return isAwake() && confirmed && inMajority;
  }

  /**
   * Returns false while this instance needs the other instances to confirm that they list it as a
   * member. That is the case immediately after a process pause (such as a long garbage collection),
   * even before the timer has detected the pause.
   */
  public boolean isConfirmed() {
    return isAwake() && confirmed;
  }

  /**
   * Returns whether at least {@code minMembers} instances, including this one, are reachable. Turns
   * false within two seconds of an outage that leaves too few of them reachable.
   */
  public boolean hasMajority() {
    return inMajority;
  }

  /** Returns how many process pauses, such as long garbage collections, have been detected. */
  public long pauses() {
    return pauses.get();
  }

  private boolean isAwake() {
    long tick = lastTick;
    long age = channel.nanoTime() - tick;
    return age >= 0 && age < PAUSE_NANOS && channel.isRunning();
  }

  /**
   * Resets the guard and starts its timer when the node starts. Does not call {@link
   * User#standingChanged}.
   */
  public void started() {
    heartbeat.reset();
    majority.reset();
    confirmation.reset();
    inMajority = majority.isHeld();
    confirmed = true;
    lastTick = channel.nanoTime();
    reportTick();
    timer = channel.schedule(TICK, this::tick);
  }

  /**
   * Asks the other instances to confirm again that they list this one as a member, as after a
   * process pause. {@link #isConfirmed} is false while their answers are awaited.
   */
  public void confirm() {
    confirmation.begin(channel.nanoTime());
    update();
  }

  /** Re-evaluates the quorum. Call this when {@link User#instances} may have changed. */
  public void membersChanged() {
    update();
  }

  /**
   * Handles a message of the channel that this guard shares with its {@link User}. Returns false if
   * it is not one of the guard's messages, in which case the caller must handle it.
   */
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

  /**
   * Records that a member cannot answer this guard's reachability polls, because it does not have
   * the channel open. It then counts towards the majority for as long as it is alive and not
   * suspected.
   */
  public void refused(Node member) {
    heartbeat.refused(member);
    update();
  }

  private void restartTimer() {
    timer.cancel();
    tick();
  }

  private void tick() {
    timer = channel.schedule(TICK, this::tick);
    update();
    long now = channel.nanoTime();
    heartbeat.forgetFormerMembers();
    majority.tick(now);
    confirmation.tick(now);
    user.tick();
    reportTick();
  }

  private void reportTick() {
    if (channel instanceof Ticking watched) {
      watched.ticked(this::restartTimer);
    }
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
      // Enough instances for a majority have just become reachable. Still wait for all to confirm
      // that they list this one as a member: those yet to answer may still consider it dead.
      confirmation.begin(now);
    }
    confirmed = !paused && confirmation.isComplete(now);
    inMajority = majority.isHeld();
    if (confirmed != wasConfirmed || inMajority != wasInMajority) {
      user.standingChanged();
    }
  }
}
