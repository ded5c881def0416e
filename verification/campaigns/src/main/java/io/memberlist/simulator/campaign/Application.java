package io.memberlist.simulator.campaign;

import io.memberlist.Config;
import io.memberlist.Delegate;
import io.memberlist.EventDelegate;
import io.memberlist.Node;
import io.memberlist.PingDelegate;
import io.memberlist.broadcast.Broadcast;
import io.memberlist.broadcast.TransmitLimitedQueue;
import io.memberlist.broadcast.UniqueBroadcast;
import io.memberlist.simulator.time.SimRandom;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Implements the delegates of a simulated application, and throws from them at random. */
final class Application implements Delegate, EventDelegate, PingDelegate {

  private record Payload(byte[] message) implements UniqueBroadcast {
    @Override
    public boolean invalidates(Broadcast other) {
      return false;
    }

    @Override
    public void finished() {}
  }

  private static final double FAILURE_RATE = 0.02;

  private final SimRandom random;
  private final TransmitLimitedQueue queue = new TransmitLimitedQueue(2, () -> 10);
  private final Set<String> members = new TreeSet<>();
  private Runnable callback = () -> {};
  private int version;
  private int failures;
  private int joins;
  private boolean throwingDisabled;

  Application(SimRandom random) {
    this.random = random;
  }

  void install(Config.Builder config) {
    config.delegate(this).events(this).ping(this);
  }

  /** Forgets the members of the previous process. */
  void onStart() {
    members.clear();
  }

  /** Sets an action to run in each message, join and leave callback. */
  void callback(Runnable action) {
    callback = action;
  }

  void stopThrowing() {
    throwingDisabled = true;
  }

  /** Returns how often a join, on either side, has delivered a peer's user state. */
  int joins() {
    return joins;
  }

  /** Returns the members according to the events, sorted. */
  List<String> members() {
    return List.copyOf(members);
  }

  /** Throws exceptions and errors in turn. Errors occur in practice, as with Kotlin's TODO(). */
  private void maybeThrow(String where) {
    if (random.chance(FAILURE_RATE) && !throwingDisabled) {
      failures++;
      var text = "the application fails in " + where;
      if (failures % 2 == 0) {
        throw new Error(text);
      }
      throw new IllegalStateException(text);
    }
  }

  @Override
  public byte[] nodeMeta(int limit) {
    return ("version " + version++).getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public void notifyMsg(byte[] message) {
    callback.run();
    maybeThrow("notifyMsg");
  }

  @Override
  public List<byte[]> getBroadcasts(int overhead, int limit) {
    maybeThrow("getBroadcasts");
    if (random.chance(0.01)) {
      queue.queueBroadcast(new Payload(new byte[1 + random.nextInt(600)]));
    }
    return queue.getBroadcasts(overhead, limit);
  }

  @Override
  public byte[] localState(boolean join) {
    maybeThrow("localState");
    return new byte[1 + random.nextInt(300)];
  }

  @Override
  public void mergeRemoteState(byte[] state, boolean join) {
    joins += join ? 1 : 0;
    maybeThrow("mergeRemoteState");
  }

  @Override
  public void notifyJoin(Node node) {
    members.add(node.name());
    callback.run();
    maybeThrow("notifyJoin");
  }

  @Override
  public void notifyLeave(Node node) {
    members.remove(node.name());
    callback.run();
    maybeThrow("notifyLeave");
  }

  @Override
  public byte[] ackPayload() {
    maybeThrow("ackPayload");
    return new byte[random.nextInt(64)];
  }

  @Override
  public void notifyPingComplete(Node node, Duration rtt, byte[] payload) {
    maybeThrow("notifyPingComplete");
  }
}
