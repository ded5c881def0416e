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
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the address that the node advertises correct while networks come and go.
 *
 * <p>If no address is configured, the one chosen at startup is a guess. The source address of the
 * route to a peer is better, because that peer can reach it, so it replaces the guess as long as
 * the node is alone. Once a stream to a peer has confirmed the address, it changes only if the
 * machine loses it. A configured address never changes.
 *
 * <p>If all seeds are loopback addresses, the peers run on this machine. The address of a tunnel
 * that the machine itself cannot reach is then passed over, unless a peer has connected through it.
 */
final class AddressMonitor {

  /**
   * The interval of checks while the address is gone. It is short so that peers learn the new
   * address before they declare the node dead, after which its name cannot move for half a minute.
   */
  static final Duration RECHECK_INTERVAL = Duration.ofSeconds(1);

  /** One miss is tolerated, because an address disappears briefly while it is renewed. */
  private static final int MISSES_BEFORE_REPLACING = 2;

  private static final int MISSES_BEFORE_ERROR = 60;

  private static final int MAX_PEERS_TO_CHECK = 10;

  /** Queries the machine's network interfaces and routes. Tests override it. */
  static class Machine {
    List<MachineAddress> addresses() {
      return MachineAddress.all();
    }

    /**
     * Returns the source address of the route to the target, or null if there is no route or it
     * uses the loopback interface.
     */
    @Nullable InetAddress sourceFor(InetAddress target) {
      return MachineAddress.sourceFor(target);
    }

    boolean hasAddress(InetAddress address) {
      return MachineAddress.isOfThisMachine(address);
    }

    /** Returns whether the address belongs to a bridge for this machine's containers or VMs. */
    boolean isBridge(InetAddress address) {
      return MachineAddress.isOfBridge(address);
    }

    boolean isUnreachableTunnel(InetAddress address) {
      return MachineAddress.isOfUnreachableTunnel(address);
    }
  }

  /** The operations that this class needs from the node. */
  interface Cluster {
    /** Returns whether this node is the only alive member. */
    boolean isAlone();

    /** Returns the addresses of the other nodes, alive ones first. */
    List<InetAddress> peerAddresses();

    /** Returns whether the node has been given seeds, and all of them are loopback addresses. */
    boolean hasOnlyLoopbackSeeds();

    /** Gossips the new address, and blocks until that is done. */
    void moveTo(AdvertisedAddress to);
  }

  private final Config config;
  private final boolean detected;
  private final Machine machine;
  private final Cluster cluster;
  private final Logs logs;
  private final ReentrantLock lock = new ReentrantLock();
  private final Set<InetAddress> unreachableTunnels = new HashSet<>();
  private volatile AdvertisedAddress current;
  private byte @Nullable [] guess;
  private volatile boolean confirmed;
  private final AtomicInteger misses = new AtomicInteger();

  /**
   * Creates an instance that advertises the initial address.
   *
   * @param guess the result of {@link #guess}, from before the transport chose the initial address
   */
  AddressMonitor(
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
    // if the transport chose something else, it has addresses of its own, which are left alone
    detected = guess != null && Arrays.equals(guess, IpAddress.unmapped(initial.ip()));
  }

  /** Returns the machine's best address, or null if the configuration determines the address. */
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

  /** Returns whether the address was detected rather than configured, and so may change. */
  boolean isDetected() {
    return detected;
  }

  /**
   * Prepares to send the address to a peer, switching to a better one if it is not yet confirmed.
   *
   * @param connected whether the stream to the peer is already open
   * @throws StreamFailedException if the peer could not reach the address
   */
  void prepareToAdvertise(Address to, boolean connected) {
    var target = to.socketAddress().getAddress();
    if (detected && target != null && target.isLoopbackAddress()) {
      leaveUnreachableTunnel();
    }
    var source = target == null ? null : machine.sourceFor(target);
    if (source == null) {
      return;
    }
    if (detected) {
      preferSource(source, connected);
    }
    if (connected && isLoopback() && !machine.hasAddress(target)) {
      throw StreamFailedException.notReachable(to, IpAddress.text(current.ip()), loopbackRemedy());
    }
  }

  /** Names the bind address if that is loopback, because the node then listens on no other. */
  private String loopbackRemedy() {
    var bound = IpAddress.parse(config.bindAddr());
    return bound != null && IpAddress.inetAddress(bound).isLoopbackAddress()
        ? "change bindAddr (memberlist.bind-addr) from "
            + config.bindAddr()
            + " to 0.0.0.0, or to an address of this machine that they can reach"
        : REMEDY;
  }

  private void leaveUnreachableTunnel() {
    lock.lock();
    try {
      var next = !confirmed && isPassedOver(ip()) ? choice() : null;
      if (next != null && isAllowed(IpAddress.inetAddress(next.address().ip()))) {
        move(IpAddress.inetAddress(next.address().ip()), next.reason());
      }
    } finally {
      lock.unlock();
    }
  }

  /** Remembers an unreachable tunnel, because finding that out takes a timeout. Needs the lock. */
  private boolean isPassedOver(InetAddress address) {
    if (!config.advertiseNetwork().isEmpty() || !cluster.hasOnlyLoopbackSeeds()) {
      return false;
    }
    if (!unreachableTunnels.contains(address) && machine.isUnreachableTunnel(address)) {
      unreachableTunnels.add(address);
      var ip = IpAddress.text(address.getAddress());
      var text =
          "This machine cannot reach its own address %s, which belongs to a VPN or another tunnel."
              + " All seeds are on this machine, so another address is preferred";
      logs.transport().logUnlimited(Level.INFO, text.formatted(ip), Map.of("address", ip));
    }
    return unreachableTunnels.contains(address);
  }

  /** Waits for any change of address in progress, or the peer would be sent the old one. */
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
    boolean usable = isUsable();
    if (confirmed && usable || !cluster.isAlone()) {
      return;
    }
    if (usable && machine.isBridge(source)) {
      return; // containers reach every address of their host, but other machines miss this one
    }
    if (!source.equals(ip()) && isAllowed(source) && (connected || !isPassedOver(source))) {
      move(source, "address from which other members are reached");
    }
    confirmed |= connected;
  }

  /**
   * Returns whether {@link #check()} may have something to do. This is much cheaper than the check.
   */
  boolean needsCheck() {
    return detected && (!confirmed || misses.get() > 0 || !isUsable());
  }

  /**
   * Returns whether only a timer would notice that another address is needed. Once peers know the
   * address, its loss shows as missed acks.
   */
  boolean needsPolling() {
    boolean guessed = !confirmed && config.advertiseNetwork().isEmpty();
    return detected && (guessed || misses.get() > 0 || cluster.isAlone());
  }

  /** Checks that the address is still the right one, and replaces it if not. */
  void check() {
    if (lock.tryLock()) { // otherwise the address is being changed right now
      try {
        checkLocked();
      } finally {
        lock.unlock();
      }
    }
  }

  private void checkLocked() {
    if (isUsable()) {
      misses.set(0);
      if (!confirmed && cluster.isAlone()) {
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
      confirmed = false; // the replacement may be needed only until the network is back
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

  /** Names the settings both as the library and as the starter spell them. */
  static final String REMEDY =
      "Set advertiseAddr (memberlist.advertise-addr) or advertiseNetwork"
          + " (memberlist.advertise-network) if the address cannot be detected automatically";

  /**
   * Guesses again while the node is alone, because a better network may have come up since startup.
   */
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

  /** Replaces an unconfirmed address if none of the routes to the peers uses it. */
  private void followRoutesToPeers() {
    var sources = sourcesForPeers();
    if (!sources.isEmpty()
        && !sources.contains(ip())
        && sources.stream().noneMatch(machine::isBridge)) {
      move(sources.getFirst(), "address from which other members are reached");
    }
  }

  private List<InetAddress> sourcesForPeers() {
    return config.advertiseNetwork().isEmpty()
        ? cluster.peerAddresses().stream()
            .limit(MAX_PEERS_TO_CHECK)
            .map(machine::sourceFor)
            .filter(source -> source != null && isAllowed(source) && !isPassedOver(source))
            .toList()
        : List.of();
  }

  private @Nullable InetAddress replacement() {
    var sources = sourcesForPeers();
    if (!sources.isEmpty()) {
      return sources.getFirst();
    }
    boolean anyNetwork = config.advertiseNetwork().isEmpty();
    var choice = !anyNetwork || cluster.isAlone() ? choice() : null;
    var address = choice == null ? null : IpAddress.inetAddress(choice.address().ip());
    return address == null || address.isLoopbackAddress() || !isAllowed(address) ? null : address;
  }

  private @Nullable AddressChoice choice() {
    var addresses = new ArrayList<>(machine.addresses());
    var choice = choose(config, addresses).orElse(null);
    while (choice != null && isPassedOver(IpAddress.inetAddress(choice.address().ip()))) {
      addresses.remove(choice.address());
      choice = choose(config, addresses).orElse(null);
    }
    return choice;
  }

  /**
   * Returns the machine's best address that the configuration allows. A node that starts before its
   * configured network is up uses loopback until then.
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
    cluster.moveTo(next);
  }

  private InetAddress ip() {
    return IpAddress.inetAddress(current.ip());
  }

  /** Returns whether other machines can reach the node at its current address. */
  boolean isUsable() {
    return !isLoopback() && machine.hasAddress(ip());
  }

  private boolean isLoopback() {
    return ip().isLoopbackAddress();
  }
}
