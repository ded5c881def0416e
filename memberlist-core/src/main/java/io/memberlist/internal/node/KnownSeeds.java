package io.memberlist.internal.node;

import io.memberlist.internal.net.FormerMember;
import io.memberlist.internal.net.Resolver;
import io.memberlist.internal.net.Seed;
import io.memberlist.internal.net.SeedResolver;
import io.memberlist.transport.Address;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Remembers the seeds of all joins so far, and resolves them. A seed without a port means this
 * node's port, as in Go's library. If only the default port leads to a member, that is tried first
 * from then on.
 */
final class KnownSeeds {

  private static final int DEFAULT_PORT = 7946;

  /** Beyond this many seeds, the one that was named longest ago is forgotten. */
  private static final int MAX_SEEDS = 1024;

  private final SeedResolver localPort;
  private final SeedResolver defaultPort;
  private volatile boolean defaultPortFirst;

  private final Set<String> seeds =
      Collections.newSetFromMap(
          new LinkedHashMap<>(16, 0.75f, true) {
            @Override
            protected boolean removeEldestEntry(Map.Entry<String, Boolean> eldest) {
              return size() > MAX_SEEDS;
            }
          });

  /**
   * Creates an empty set of seeds.
   *
   * @param port this node's port as configured; 0 for an ephemeral one, which no seed shares
   */
  KnownSeeds(Resolver names, int port) {
    defaultPort = new SeedResolver(names, DEFAULT_PORT);
    localPort = port == 0 || port == DEFAULT_PORT ? defaultPort : new SeedResolver(names, port);
  }

  synchronized void add(Collection<String> more) {
    seeds.addAll(more);
  }

  synchronized boolean isEmpty() {
    return seeds.isEmpty();
  }

  synchronized List<String> all() {
    return new ArrayList<>(seeds);
  }

  /** Returns whether there is a seed, and each is a loopback address. Former members are none. */
  boolean areLoopback() {
    var named = all().stream().filter(seed -> !FormerMember.isMarked(seed)).toList();
    return !named.isEmpty() && named.stream().allMatch(Seed::isLoopback);
  }

  /** Returns the addresses of a seed. Blocks while names are looked up. */
  List<Address> resolve(String seed) throws UnknownHostException {
    return resolve(seed, defaultPortFirst);
  }

  /** Returns the entries without a port, if there are two ports that they may mean. */
  List<String> ambiguous(Collection<String> entries) {
    return localPort.equals(defaultPort)
        ? List.of()
        : entries.stream()
            .filter(seed -> SeedResolver.withoutPort(FormerMember.unmark(seed)))
            .toList();
  }

  /** Resolves a seed at the port that {@link #resolve} does not use. */
  List<Address> resolveAtOtherPort(String seed) throws UnknownHostException {
    return resolve(seed, !defaultPortFirst);
  }

  /** Swaps the two ports, because a member was found at the other one. */
  void preferOtherPort() {
    defaultPortFirst = !defaultPortFirst;
  }

  private List<Address> resolve(String seed, boolean atDefaultPort) throws UnknownHostException {
    var resolver = atDefaultPort ? defaultPort : localPort;
    if (FormerMember.isMarked(seed)) {
      return resolver.resolve(FormerMember.address(seed)).stream()
          .map(target -> new Address(target.address(), FormerMember.name(seed)))
          .toList();
    }
    return resolver.resolve(seed).stream()
        .map(target -> new Address(target.address(), target.nodeName()))
        .toList();
  }
}
