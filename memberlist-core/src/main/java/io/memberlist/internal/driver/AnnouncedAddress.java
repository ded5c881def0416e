package io.memberlist.internal.driver;

import io.memberlist.Config;
import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.internal.log.Logs;
import io.memberlist.internal.net.AddressChoice;
import io.memberlist.internal.net.AllowList;
import io.memberlist.internal.net.IpAddress;
import io.memberlist.internal.net.MachineAddress;
import io.memberlist.internal.node.StreamFailedException;
import io.memberlist.transport.Address;
import io.memberlist.transport.AdvertisedAddress;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What the node announces as its address, kept true while networks come and go.
 *
 * <p>If none is configured, the choice at start is a guess. The address from which the node reaches
 * another member is better: it is one by which it can be reached. It replaces the guess as long as
 * nobody else knows that. Later the address changes only if the machine does not have it any more.
 */
final class AnnouncedAddress {

  /**
   * While the address is gone. Short, so that others are told before they take the node for dead: a
   * dead name cannot move for half a minute.
   */
  static final Duration RECHECK = Duration.ofSeconds(1);

  /** Addresses are taken away for a moment while they are renewed. */
  private static final int MISSES_BEFORE_REPLACING = 2;

  private static final int MISSES_BEFORE_ERROR = 60;

  private static final int MAX_PEERS_TO_CHECK = 10;

  /** What this machine knows of its networks. */
  static class Machine {
    List<MachineAddress> addresses() {
      return MachineAddress.all();
    }

    /**
     * The local address that routes to the target; null without a route and for the loopback
     * interface.
     */
    @Nullable InetAddress sourceFor(InetAddress target) {
      return MachineAddress.sourceFor(target);
    }

    boolean has(InetAddress address) {
      return MachineAddress.isOfThisMachine(address);
    }

    /** Whether the address is that of a bridge for this machine's containers or VMs. */
    boolean hostsNetworkOf(InetAddress address) {
      return MachineAddress.isOfBridge(address);
    }
  }

  /** The member list, as far as it matters here. */
  interface Cluster {
    /** Whether nobody else is there. */
    boolean alone();

    /** Addresses of other nodes, alive ones first. */
    List<InetAddress> others();

    /** Announces another address; returns when that is done. */
    void move(AdvertisedAddress to);
  }

  private final Config config;
  private final boolean detected;
  private final Machine machine;
  private final Cluster cluster;
  private final Logs logs;
  private final ReentrantLock lock = new ReentrantLock();
  private volatile AdvertisedAddress current;
  private byte @Nullable [] guess;
  private volatile boolean confirmed;
  private final AtomicInteger misses = new AtomicInteger();

  /**
   * Begins with an address.
   *
   * @param guess of {@link #guess} before the transport was asked
   */
  AnnouncedAddress(
      Config config,
      AdvertisedAddress initial,
      byte @Nullable [] guess,
      Machine machine,
      Cluster cluster,
      Logs logs) {
    this.config = config;
    this.current = initial;
    this.guess = guess;
    this.machine = machine;
    this.cluster = cluster;
    this.logs = logs;
    // a transport with addresses of its own knows better
    detected = guess != null && Arrays.equals(guess, IpAddress.unmapped(initial.ip()));
  }

  /** The best address of the machine; null if the configuration says what to announce. */
  static byte @Nullable [] guess(Config config, Supplier<List<MachineAddress>> addresses) {
    var bound = IpAddress.parse(config.bindAddr());
    if (config.advertiseAddr() != null || bound == null || !IpAddress.isUnspecified(bound)) {
      return null;
    }
    return choose(config, addresses.get()).map(choice -> choice.address().ip()).orElse(null);
  }

  AdvertisedAddress get() {
    return current;
  }

  /** Whether the address was found by looking at this machine, and may change. */
  boolean derived() {
    return detected;
  }

  /**
   * The node is about to tell another one its address.
   *
   * @param connected whether a stream with it is open; false if one is only tried
   * @throws StreamFailedException if the other one could not do anything with the address
   */
  void tell(Address to, boolean connected) {
    var target = to.socketAddress().getAddress();
    var source = target == null ? null : machine.sourceFor(target);
    if (source == null) {
      return;
    }
    if (detected) {
      preferSource(source, connected);
    }
    if (connected && isLoopback() && !machine.has(target)) {
      throw StreamFailedException.notReachable(to, IpAddress.text(current.ip()), REMEDY);
    }
  }

  /** Waits while the address is being changed: others would be told the old one again. */
  private void preferSource(InetAddress source, boolean connected) {
    lock.lock();
    try {
      if (config.advertiseNetwork().isEmpty()) {
        preferSourceLocked(source, connected);
      }
    } finally {
      lock.unlock();
    }
  }

  private void preferSourceLocked(InetAddress source, boolean connected) {
    boolean usable = usable();
    if (confirmed && usable || !cluster.alone()) {
      return;
    }
    if (usable && machine.hostsNetworkOf(source)) {
      return; // guests reach every address of their host, others would not reach this one
    }
    if (!source.equals(ip()) && isAllowed(source)) {
      move(source, "address from which other members are reached");
    }
    confirmed |= connected;
  }

  /** Whether {@link #check()} may find something to do; cheap. */
  boolean doubtful() {
    return detected && (!confirmed || misses.get() > 0 || !usable());
  }

  /**
   * Whether only a timer would notice that another address is needed. Once others know the address,
   * its loss shows as missed acks.
   */
  boolean needsPolling() {
    boolean guessed = !confirmed && config.advertiseNetwork().isEmpty();
    return detected && (guessed || misses.get() > 0 || cluster.alone());
  }

  /** Looks whether the machine still has the address. */
  void check() {
    if (lock.tryLock()) { // else the address is being changed
      try {
        checkLocked();
      } finally {
        lock.unlock();
      }
    }
  }

  private void checkLocked() {
    if (usable()) {
      misses.set(0);
      if (!confirmed && cluster.alone()) {
        updateGuess();
      } else if (!confirmed) {
        followRoutesToPeers();
      }
      return;
    }
    int missed = misses.incrementAndGet();
    var next = missed < MISSES_BEFORE_REPLACING ? null : replacement();
    if (next != null) {
      move(next, "since " + IpAddress.text(current.ip()) + " is gone");
      misses.set(0);
      confirmed = false; // perhaps only until the network is back
    } else if (missed == MISSES_BEFORE_ERROR && !isLoopback()) {
      logs.transport()
          .logUnlimited(
              Level.ERROR,
              "This machine no longer has the announced address "
                  + IpAddress.text(current.ip())
                  + ", nor a suitable replacement, so this node is unreachable. "
                  + REMEDY,
              Map.of());
    }
  }

  /** How users set it, in the words of the library and of Spring Boot. */
  static final String REMEDY =
      "Set advertiseAddr (memberlist.advertise-addr) or advertiseNetwork"
          + " (memberlist.advertise-network) if the address cannot be detected automatically";

  /** Nobody knows the node yet: a network that has come since the start may be the better one. */
  private void updateGuess() {
    var choice = choice();
    var ip = choice == null ? null : choice.address().ip();
    if (choice == null || ip == null || Arrays.equals(ip, guess)) {
      return;
    }
    guess = ip;
    var address = IpAddress.inetAddress(ip);
    if (!address.isLoopbackAddress() && !address.equals(ip()) && isAllowed(address)) {
      move(address, choice.reason());
    }
  }

  /** Others know an address that no member is reached from: it was replaced in a hurry. */
  private void followRoutesToPeers() {
    var sources = sourcesForPeers();
    if (!sources.isEmpty()
        && !sources.contains(ip())
        && sources.stream().noneMatch(machine::hostsNetworkOf)) {
      move(sources.get(0), "address from which other members are reached");
    }
  }

  private List<InetAddress> sourcesForPeers() {
    return config.advertiseNetwork().isEmpty()
        ? cluster.others().stream()
            .limit(MAX_PEERS_TO_CHECK)
            .map(machine::sourceFor)
            .filter(source -> source != null && isAllowed(source))
            .toList()
        : List.of();
  }

  private @Nullable InetAddress replacement() {
    var sources = sourcesForPeers();
    if (!sources.isEmpty()) {
      return sources.get(0);
    }
    boolean anyNetwork = config.advertiseNetwork().isEmpty();
    var choice = !anyNetwork || cluster.alone() ? choice() : null;
    var address = choice == null ? null : IpAddress.inetAddress(choice.address().ip());
    return address == null || address.isLoopbackAddress() || !isAllowed(address) ? null : address;
  }

  private @Nullable AddressChoice choice() {
    return choose(config, machine.addresses()).orElse(null);
  }

  /**
   * The best address of the machine that the configuration allows. A node that starts before any
   * network is there waits for its own one.
   */
  static Optional<AddressChoice> choose(Config config, List<MachineAddress> addresses) {
    var best = AddressChoice.of(addresses);
    if (config.advertiseNetwork().isEmpty()) {
      return best;
    }
    var bound = IpAddress.parse(config.bindAddr());
    boolean mayWait = bound != null && IpAddress.isUnspecified(bound);
    return AddressChoice.within(config.advertiseNetwork(), addresses)
        .or(() -> best.filter(choice -> mayWait && choice.isLoopback()));
  }

  private boolean isAllowed(InetAddress address) {
    return AllowList.of(config.cidrsAllowed()).allows(address.getAddress());
  }

  private void move(InetAddress to, String reason) {
    var ip = to.getAddress();
    boolean mapped = config.interop().mappedAddress();
    var next = new AdvertisedAddress(mapped ? IpAddress.mapped(ip) : ip, current.port(), reason);
    logs.transport()
        .logUnlimited(
            Level.INFO,
            "Announcing "
                + IpAddress.text(next.ip())
                + " instead of "
                + IpAddress.text(current.ip())
                + ": "
                + reason,
            Map.of("address", IpAddress.text(next.ip())));
    current = next;
    cluster.move(next);
  }

  private InetAddress ip() {
    return IpAddress.inetAddress(current.ip());
  }

  /** Whether others can reach the node at its present address. */
  boolean usable() {
    return !isLoopback() && machine.has(ip());
  }

  private boolean isLoopback() {
    return ip().isLoopbackAddress();
  }
}
