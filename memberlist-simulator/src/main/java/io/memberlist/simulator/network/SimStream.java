package io.memberlist.simulator.network;

import io.memberlist.internal.wire.KeepAlive;
import io.memberlist.internal.wire.NodeAddress;
import java.util.Arrays;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A virtual TCP connection that carries one request and at most one response. Connecting takes
 * three one-way trips, and each direction of data takes one more. Lost packets add the waits of a
 * {@link Transfer}. As on a real network, a cut shows only as silence until the deadline. With
 * {@link KeepAlive}, a further instance continues the connection, after a handshake of two trips.
 */
public final class SimStream {

  private final SimNetwork network;
  private final NetworkEndpoint from;
  private final NodeAddress to;
  private final @Nullable NetworkEndpoint peer;
  private final StreamCaller caller;
  private long deadline;
  private boolean connected;
  private boolean closed;
  private boolean keepOpen;
  private byte @Nullable [] keptOpenResponse;
  private long openedAt;
  private boolean reused;
  private @Nullable Acceptor waiting;

  /** The process that waits for a handshake on the idle connection. */
  private record Acceptor(Executor process, BooleanSupplier exited, long until) {}

  SimStream(
      SimNetwork network,
      NetworkEndpoint from,
      NodeAddress to,
      @Nullable NetworkEndpoint peer,
      StreamCaller caller) {
    this.network = network;
    this.from = from;
    this.to = to;
    this.peer = peer;
    this.caller = caller;
    openedAt = network.clock().now();
  }

  void dial(long connectDeadline) {
    deadline(connectDeadline);
    var target = peer;
    if (target != null && !isConnectLost(target)) {
      Runnable synAck = () -> transfer(target, from, () -> answerSyn(target)).sendSyn();
      transfer(from, target, synAck).sendSyn();
    }
  }

  private void answerSyn(NetworkEndpoint target) {
    long refusedAt = afterTrips(target, 2);
    long arrival = refusedAt + network.delay(from.number(), target.number());
    var link = network.linkConditions(from.number(), target.number());
    var reach = reach(target);
    if (reach == Reach.REFUSING || network.random().chance(link.streamRefusal())) {
      network.clock().at(refusedAt, () -> fail(StreamFailure.REFUSED));
    } else if (reach == Reach.LISTENING) {
      network.clock().at(arrival, this::connect);
    }
  }

  /** Returns the response of the first thing in the path: a firewall, a proxy or the target. */
  private Reach reach(NetworkEndpoint target) {
    var rule = network.firewall(from.number(), target.number());
    if (rule != null && rule.refusesConnections()) {
      return Reach.REFUSING;
    }
    if (rule == Firewall.DROP || target.reach() == Reach.SILENT) {
      return Reach.SILENT;
    }
    return switch (network.proxy(target.number())) {
      case NONE -> target.reach();
      case UP -> Reach.LISTENING;
      case DOWN -> Reach.REFUSING;
    };
  }

  /** Whether the connection attempt is lost, all its retries included. */
  private boolean isConnectLost(NetworkEndpoint target) {
    return !network.streamsPass(from.number(), target.number())
        || network
            .random()
            .chance(network.linkConditions(from.number(), target.number()).streamLoss());
  }

  private long afterTrips(NetworkEndpoint target, int trips) {
    long at = network.clock().now();
    for (int i = 0; i < trips; i++) {
      at += network.delay(from.number(), target.number());
    }
    return at;
  }

  private void connect() {
    var target = peer;
    if (closed || target == null || !network.streamsPass(from.number(), target.number())) {
      return;
    }
    connected = true;
    caller.connected(this);
  }

  /** Sets the dialler's deadline, in virtual time. */
  public void deadline(long nanos) {
    deadline = nanos;
    network.clock().at(nanos, () -> expire(nanos));
  }

  private void expire(long expiredDeadline) {
    if (expiredDeadline == deadline) {
      if (keptOpenResponse == null) {
        fail(StreamFailure.TIMED_OUT);
      } else {
        breakOff(keptOpenResponse, StreamFailure.TIMED_OUT);
      }
    }
  }

  /** A firewall resets this standing connection if the first endpoint has dialled the second. */
  void resetIfDialled(int dialler, int target) {
    if (from.number() == dialler
        && peer != null
        && peer.number() == target
        && keptOpenResponse != null) {
      breakOff(keptOpenResponse, StreamFailure.RESET);
    }
  }

  private void breakOff(byte[] answer, StreamFailure why) {
    network.keptOpen().remove(this);
    if (!closed) {
      closed = true;
      caller.brokenOff(answer, why);
    }
  }

  /** Makes the accepting side keep the stream open after its response. */
  public void stay() {
    keepOpen = true;
  }

  /**
   * Makes the accepting side wait for a handshake after its response, unless the connection is too
   * old.
   *
   * @param process runs a task when the accepting process is not paused
   */
  public boolean keepAlive(Executor process, BooleanSupplier exited) {
    long now = network.clock().now();
    if (now - openedAt >= KeepAlive.MAX_AGE_NANOS) {
      return false;
    }
    waiting = new Acceptor(process, exited, now + KeepAlive.RECEIVER_IDLE_NANOS);
    return true;
  }

  /** Begins another stream on this idle connection. It is connected once the peer has answered. */
  public void reuse(long handshakeDeadline, StreamCaller nextCaller) {
    var next = new SimStream(network, from, to, peer, nextCaller);
    next.openedAt = openedAt;
    next.reused = true;
    next.deadline(handshakeDeadline);
    var target = peer;
    var acceptor = waiting;
    if (target != null && acceptor != null && !isConnectLost(target)) {
      next.transmit(from, target, 1, () -> next.handshake(target, acceptor));
    }
  }

  private void handshake(NetworkEndpoint target, Acceptor acceptor) {
    if (!arrivesAt(target)) {
      return;
    }
    if (acceptor.exited.getAsBoolean() || network.clock().now() >= acceptor.until) {
      reset(target);
    } else {
      acceptor.process.execute(() -> transmit(target, from, 1, this::connect));
    }
  }

  /** Returns whether an earlier stream has used the same connection. */
  public boolean isReused() {
    return reused;
  }

  /** Closes the stream if the process that accepted it has exited. */
  void ended(NetworkEndpoint exited) {
    var answer = keptOpenResponse;
    if (exited == peer && answer != null) {
      transmit(exited, from, 0, () -> deliverResponse(answer));
    }
  }

  /** Writes the dialler's request. */
  public void write(byte[] request) {
    var target = peer;
    if (closed || !connected || target == null) {
      return;
    }
    network
        .observer()
        .streamWritten(network.clock().now(), from.number(), target.number(), request);
    var received = maybeTruncate(from.number(), target.number(), request);
    Runnable sent = () -> sendRequest(target, received);
    var uplink = network.uplink(from.number());
    if (uplink == null) {
      sent.run();
    } else {
      uplink.stream(request.length, sent);
    }
  }

  /** A process that has started while the request was retransmitted does not know the stream. */
  private void sendRequest(NetworkEndpoint target, byte[] request) {
    int life = target.lives();
    Runnable passed =
        () -> {
          if (target.lives() == life) {
            travel(from, target, () -> request(target, request));
          } else {
            reset(target);
          }
        };
    transfer(from, target, passed).sendData(request.length);
  }

  private void request(NetworkEndpoint target, byte[] request) {
    if (arrivesAt(target)) {
      target.onStream(this, request);
    }
  }

  /** Returns whether the dialler's bytes reach a process. Otherwise they are dropped or reset. */
  private boolean arrivesAt(NetworkEndpoint target) {
    var rule = network.firewall(from.number(), target.number());
    if (rule != null && rule.dropsStreamData()) {
      return false;
    }
    if (!target.address().equals(to) || target.reach() != Reach.LISTENING) {
      reset(target);
      return false;
    }
    return true;
  }

  private void reset(NetworkEndpoint target) {
    if (target.reach() != Reach.SILENT) {
      transmit(target, from, 0, () -> fail(StreamFailure.RESET));
    }
  }

  /** Writes the accepting side's response, and closes unless {@link #stay} was called. */
  public void answer(byte[] answer) {
    var target = peer;
    if (target == null) {
      return;
    }
    network.observer().streamWritten(network.clock().now(), target.number(), from.number(), answer);
    var received = maybeTruncate(target.number(), from.number(), answer);
    int life = target.lives();
    Runnable passed =
        () -> {
          // The FIN of a process that has exited meanwhile follows its response.
          keepOpen &= target.lives() == life && target.reach() != Reach.REFUSING;
          travel(target, from, () -> onResponse(received));
        };
    transfer(target, from, passed).sendData(received.length);
  }

  /** Closes the accepting side without a response. */
  public void close() {
    var target = peer;
    if (target != null) {
      transmit(target, from, 0, () -> onResponse(new byte[0]));
    }
  }

  /** Closes the dialler's side, which then receives no more callbacks. */
  public void finish() {
    network.keptOpen().remove(this);
    closed = true;
  }

  private void transmit(
      NetworkEndpoint sender, NetworkEndpoint receiver, int bytes, Runnable arrival) {
    transfer(sender, receiver, () -> travel(sender, receiver, arrival)).sendData(bytes);
  }

  /** Retransmissions end at the deadline, when neither side waits any more, or with the machine. */
  private Transfer transfer(NetworkEndpoint sender, NetworkEndpoint receiver, Runnable passed) {
    return new Transfer(
        network,
        sender.number(),
        receiver.number(),
        () -> network.clock().now() < deadline && sender.reach() != Reach.SILENT,
        passed);
  }

  private void travel(NetworkEndpoint sender, NetworkEndpoint receiver, Runnable arrival) {
    int one = sender.number();
    int other = receiver.number();
    long at = network.clock().now() + network.delay(one, other);
    network
        .clock()
        .at(
            at,
            () -> {
              if (network.streamsPass(one, other)) {
                arrival.run();
              }
            });
  }

  private byte[] maybeTruncate(int one, int other, byte[] bytes) {
    if (bytes.length == 0
        || !network.random().chance(network.linkConditions(one, other).streamCut())) {
      return bytes;
    }
    return Arrays.copyOf(bytes, network.random().nextInt(bytes.length));
  }

  private void onResponse(byte[] answer) {
    if (keepOpen && !closed) {
      keptOpenResponse = answer;
      network.keptOpen().add(this);
    } else {
      deliverResponse(answer);
    }
  }

  private void deliverResponse(byte[] answer) {
    network.keptOpen().remove(this);
    if (!closed) {
      closed = true;
      caller.answered(answer);
    }
  }

  private void fail(StreamFailure why) {
    if (!closed) {
      closed = true;
      network.observer().streamFailed(network.clock().now(), from.number(), to, why);
      caller.failed(why);
    }
  }

  /** Returns the dialler's address. */
  public NodeAddress source() {
    return from.address();
  }
}
