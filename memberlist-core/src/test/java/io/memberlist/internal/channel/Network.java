package io.memberlist.internal.channel;

import io.memberlist.NodeState;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;

/**
 * Channels without the membership protocol, in virtual time: the test says who is a member for
 * whom, and which packets and streams get through.
 */
final class Network {

  static final long LATENCY = 500_000;

  private record Event(long at, long order, Runnable action, CompletableFuture<Void> handle) {}

  final Random random;
  final Map<String, Member> members = new LinkedHashMap<>();
  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::at).thenComparingLong(Event::order));
  private long order;
  long now;
  long latency = LATENCY;
  double loss;
  int largestFrameInAPacket = Integer.MAX_VALUE;
  int backlogBytes = 32 << 20;
  BiPredicate<String, String> packetsBlocked = (from, to) -> false;
  BiPredicate<String, String> streamsBlocked = (from, to) -> false;

  Network(long seed) {
    random = new Random(seed);
  }

  /** Starts a process, in place of any that has the name, which nobody has heard of yet. */
  Member start(String name) {
    return start(name, new Channels());
  }

  /** Starts a node again in the process in which it has stopped. */
  Member startAgain(Member stopped) {
    stopped.channel.close();
    return start(stopped.name, stopped.channels);
  }

  private Member start(String name, Channels channels) {
    var member = new Member(this, name, channels);
    var previous = members.put(name, member);
    if (previous != null) {
      previous.kill();
    }
    return member;
  }

  /** Starts a process that knows all others, and is known to them. */
  Member join(String name) {
    var member = start(name);
    for (var other : members.values()) {
      if (other != member && !other.killed) {
        member.learn(other.name, NodeState.ALIVE);
        other.learn(name, NodeState.ALIVE);
      }
    }
    return member;
  }

  void cut(BiPredicate<String, String> link) {
    packetsBlocked = (from, to) -> link.test(from, to) || link.test(to, from);
    streamsBlocked = packetsBlocked;
  }

  void isolate(String name) {
    cut((from, to) -> from.equals(name));
  }

  void heal() {
    cut((from, to) -> false);
  }

  CompletableFuture<Void> after(long nanos, Runnable action) {
    var handle = new CompletableFuture<Void>();
    events.add(new Event(now + Math.max(0, nanos), order++, action, handle));
    return handle;
  }

  void runSeconds(double seconds) {
    runUntil(() -> false, Duration.ofNanos((long) (seconds * 1e9)));
  }

  /** Returns whether the condition came to hold within the time. */
  boolean runUntil(BooleanSupplier condition, Duration limit) {
    long end = now + limit.toNanos();
    while (!condition.getAsBoolean()) {
      if (events.isEmpty() || events.peek().at > end) {
        now = Math.max(now, end);
        return false;
      }
      var event = events.remove();
      now = event.at;
      if (!event.handle.isCancelled()) {
        event.action.run();
      }
    }
    return true;
  }

  boolean isIdle() {
    return events.stream().allMatch(event -> event.handle.isCancelled());
  }
}
