package io.memberlist.simulator.network;

import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.simulator.time.SimClock;
import io.memberlist.simulator.time.SimEvent;
import io.memberlist.simulator.time.SimRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Carries packets and streams between endpoints, subject to link conditions, cuts, firewalls and
 * proxies. Endpoints are identified by number.
 */
public final class SimNetwork {

  private static final long REPLAY_NANOS = 10_000_000_000L;

  private final SimClock clock;
  private final SimRandom random;
  private final List<NetworkEndpoint> endpoints = new ArrayList<>();
  private final Map<NodeAddress, NetworkEndpoint> byAddress = new HashMap<>();
  private final Map<Long, LinkConditions> links = new HashMap<>();
  private final Map<Long, Long> distanceNanos = new HashMap<>();
  private final Map<Long, Firewall> firewalls = new HashMap<>();
  private final Map<Integer, Proxy> proxies = new HashMap<>();
  private final Map<Integer, Uplink> uplinks = new HashMap<>();
  private final Set<SimStream> keptOpen = new LinkedHashSet<>();
  private final CutLinks cuts = new CutLinks();
  private final Fanout observers = new Fanout();
  private LinkConditions conditions = LinkConditions.DEFAULT;
  private long delivered;

  /** Creates a network without endpoints. */
  public SimNetwork(SimClock clock, SimRandom random) {
    this.clock = clock;
    this.random = random;
  }

  /** Attaches an endpoint. Endpoints must be attached in the order of their numbers, from 0. */
  public void attach(NetworkEndpoint endpoint) {
    if (endpoint.number() != endpoints.size()) {
      throw new IllegalArgumentException(
          "endpoint " + endpoint.number() + " comes after " + endpoints.size());
    }
    endpoints.add(endpoint);
    byAddress.put(endpoint.address(), endpoint);
  }

  /** Registers an endpoint's new address, and frees its old one. */
  public void moved(NetworkEndpoint endpoint, NodeAddress before) {
    byAddress.remove(before);
    byAddress.put(endpoint.address(), endpoint);
  }

  /** Registers an observer of all traffic. */
  public void observe(NetworkObserver observer) {
    observers.add(observer);
  }

  /** Sets the conditions of all links that have none of their own. */
  public void conditions(LinkConditions all) {
    conditions = all;
  }

  /** Returns the conditions of all links that have none of their own. */
  public LinkConditions conditions() {
    return conditions;
  }

  /** Sets the conditions of one directed link. */
  public void link(int from, int to, LinkConditions link) {
    links.put(key(from, to), link);
  }

  /** Removes the conditions of all individual links. */
  public void resetLinks() {
    links.clear();
  }

  /** Adds a delay to both directions between two endpoints, whatever their link's conditions. */
  public void distance(int one, int other, Duration oneWay) {
    distanceNanos.put(key(one, other), oneWay.toNanos());
    distanceNanos.put(key(other, one), oneWay.toNanos());
  }

  /** Limits the rate at which an endpoint sends packets and the requests of its streams. */
  public void bandwidth(int endpoint, long bitsPerSecond) {
    if (bitsPerSecond <= 0) {
      throw new IllegalArgumentException("a bandwidth must be positive, not " + bitsPerSecond);
    }
    uplinks.put(endpoint, new Uplink(clock, bitsPerSecond));
  }

  @Nullable Uplink uplink(int endpoint) {
    return uplinks.isEmpty() ? null : uplinks.get(endpoint);
  }

  /** Cuts the link from one endpoint to another, in that direction only. */
  public void cut(int from, int to) {
    cuts.add(from, to);
  }

  /** Reverses a {@link #cut}. */
  public void mend(int from, int to) {
    cuts.remove(from, to);
  }

  /** Cuts everything between the two groups, both ways. */
  public void partition(Collection<Integer> one, Collection<Integer> other) {
    for (int a : one) {
      for (int b : other) {
        cuts.add(a, b);
        cuts.add(b, a);
      }
    }
  }

  /** Cuts an endpoint off from all others. */
  public void isolate(int endpoint) {
    for (int other = 0; other < endpoints.size(); other++) {
      if (other != endpoint) {
        cuts.add(endpoint, other);
        cuts.add(other, endpoint);
      }
    }
  }

  /** Reverses all cuts. */
  public void heal() {
    cuts.clear();
  }

  /** Returns whether the link from one endpoint to another is cut. */
  public boolean isCut(int from, int to) {
    return cuts.has(from, to);
  }

  /** Puts a firewall between one endpoint and another, one way. */
  public void firewall(int from, int to, Firewall rule) {
    firewalls.put(key(from, to), rule);
    if (rule == Firewall.RESET) {
      List.copyOf(keptOpen).forEach(stream -> stream.resetIfDialled(from, to));
    }
  }

  /** Removes all firewalls. */
  public void removeFirewalls() {
    firewalls.clear();
  }

  /** Puts a proxy in front of an endpoint, stops it or removes it. */
  public void proxy(int endpoint, Proxy state) {
    proxies.put(endpoint, state);
    if (state == Proxy.DOWN) {
      ended(endpoints.get(endpoint));
    }
  }

  /** Returns the number of packets delivered so far. */
  public long delivered() {
    return delivered;
  }

  /** Sends the first {@code length} bytes of the buffer, which may be reused afterwards. */
  public void send(NetworkEndpoint from, NodeAddress to, byte[] buffer, int length) {
    if (!observers.isEmpty()) {
      observers.packetSent(clock.now(), from.number(), to, buffer, length);
    }
    var receiver = byAddress.get(to);
    if (receiver == null) {
      return;
    }
    var link = linkConditions(from.number(), receiver.number());
    var rule = firewall(from.number(), receiver.number());
    var uplink = uplink(from.number());
    if (cuts.has(from.number(), receiver.number())
        || (uplink != null && uplink.isFull())
        || (rule != null && rule.dropsPackets())
        || random.chance(link.loss())) {
      observers.packetLost(clock.now(), from.number(), to, length);
      return;
    }
    var packet = Arrays.copyOf(buffer, length);
    if (random.chance(link.corruption())) {
      packet = corrupt(packet);
    }
    deliver(from, to, receiver, packet, delay(link) + (uplink == null ? 0 : uplink.queue(length)));
    maybeDuplicate(from, to, receiver, packet, link);
  }

  private void maybeDuplicate(
      NetworkEndpoint from,
      NodeAddress to,
      NetworkEndpoint receiver,
      byte[] packet,
      LinkConditions link) {
    if (random.chance(link.duplication())) {
      deliver(from, to, receiver, packet.clone(), delay(link));
    }
    if (random.chance(link.replay())) {
      deliver(from, to, receiver, packet.clone(), random.between(0, REPLAY_NANOS));
    }
  }

  private byte[] corrupt(byte[] packet) {
    if (packet.length > 1 && random.nextInt(4) == 0) {
      return Arrays.copyOf(packet, 1 + random.nextInt(packet.length - 1));
    }
    packet[random.nextInt(packet.length)] ^= (byte) (1 << random.nextInt(8));
    return packet;
  }

  private void deliver(
      NetworkEndpoint from, NodeAddress to, NetworkEndpoint receiver, byte[] packet, long delay) {
    clock.at(
        clock.now() + distanceNanos(from.number(), receiver.number()) + delay,
        new Delivery(from.number(), from.address(), to, receiver, packet));
  }

  /** Draws a one-way delay for a link. */
  long delay(int from, int to) {
    return distanceNanos(from, to) + delay(linkConditions(from, to));
  }

  long meanDelay(int from, int to) {
    var link = linkConditions(from, to);
    return distanceNanos(from, to) + (link.minDelayNanos() + link.maxDelayNanos()) / 2;
  }

  private long distanceNanos(int from, int to) {
    return distanceNanos.isEmpty() ? 0 : distanceNanos.getOrDefault(key(from, to), 0L);
  }

  private long delay(LinkConditions link) {
    long delay = random.between(link.minDelayNanos(), link.maxDelayNanos());
    return random.chance(link.reordering())
        ? delay + random.between(0, 10 * link.maxDelayNanos())
        : delay;
  }

  private final class Delivery extends SimEvent {
    private final int from;
    private final NodeAddress source;
    private final NodeAddress to;
    private final NetworkEndpoint receiver;
    private final byte[] packet;

    private Delivery(
        int from, NodeAddress source, NodeAddress to, NetworkEndpoint receiver, byte[] packet) {
      this.from = from;
      this.source = source;
      this.to = to;
      this.receiver = receiver;
      this.packet = packet;
    }

    @Override
    protected void fire() {
      if (receiver.address().equals(to) && receiver.reach() == Reach.LISTENING) {
        delivered++;
        observers.packetDelivered(at(), from, receiver.number(), packet);
        receiver.onPacket(packet, source);
      }
    }
  }

  /**
   * Opens a stream. The caller is notified later, never during this call.
   *
   * @param deadline the virtual time by which the connection must be established
   */
  public void dial(NetworkEndpoint from, NodeAddress to, long deadline, StreamCaller caller) {
    new SimStream(this, from, to, byAddress.get(to), caller).dial(deadline);
  }

  /** Closes the open streams of a process that has exited, as its operating system would. */
  public void ended(NetworkEndpoint endpoint) {
    for (var stream : List.copyOf(keptOpen)) {
      stream.ended(endpoint);
    }
  }

  Set<SimStream> keptOpen() {
    return keptOpen;
  }

  SimClock clock() {
    return clock;
  }

  SimRandom random() {
    return random;
  }

  NetworkObserver observer() {
    return observers;
  }

  LinkConditions linkConditions(int from, int to) {
    if (links.isEmpty()) {
      return conditions;
    }
    var link = links.get(key(from, to));
    return link == null ? conditions : link;
  }

  @Nullable Firewall firewall(int from, int to) {
    return firewalls.isEmpty() ? null : firewalls.get(key(from, to));
  }

  /** Returns the state of the proxy in front of an endpoint. */
  public Proxy proxy(int endpoint) {
    return proxies.getOrDefault(endpoint, Proxy.NONE);
  }

  /** Returns whether neither direction between two endpoints is cut. */
  boolean streamsPass(int one, int other) {
    return !cuts.has(one, other) && !cuts.has(other, one);
  }

  /** Returns the endpoint at an address, or null. */
  public @Nullable NetworkEndpoint at(NodeAddress address) {
    return byAddress.get(address);
  }

  private static long key(int from, int to) {
    return (long) from << 32 | to;
  }
}
