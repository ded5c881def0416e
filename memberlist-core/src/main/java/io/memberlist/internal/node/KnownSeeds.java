package io.memberlist.internal.node;

import io.memberlist.internal.net.Resolver;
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
 * The seeds of all joins so far, and the addresses that they mean. One without a port means the
 * node's own, as with the reference. If nobody else is there, people have most likely meant the
 * usual one, and from then on that comes first.
 */
final class KnownSeeds {

  private static final int USUAL_PORT = 7946;

  /** Most seeds that are remembered. */
  private static final int LIMIT = 1024;

  private final SeedResolver own;
  private final SeedResolver usual;
  private volatile boolean usualFirst;

  private final Set<String> seeds =
      Collections.newSetFromMap(
          new LinkedHashMap<>(16, 0.75f, true) {
            @Override
            protected boolean removeEldestEntry(Map.Entry<String, Boolean> eldest) {
              return size() > LIMIT;
            }
          });

  /**
   * None yet.
   *
   * @param port as configured; 0 for a free one, where nobody else is ever found
   */
  KnownSeeds(Resolver names, int port) {
    usual = new SeedResolver(names, USUAL_PORT);
    own = port == 0 || port == USUAL_PORT ? usual : new SeedResolver(names, port);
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

  /** What a transport takes. */
  List<Address> resolve(String seed) throws UnknownHostException {
    return resolve(seed, usualFirst);
  }

  /** Those of the seeds that may mean another port than {@link #resolve} has taken. */
  List<String> ambiguous(Collection<String> among) {
    return own.equals(usual)
        ? List.of()
        : among.stream().filter(SeedResolver::withoutPort).toList();
  }

  /** As {@link #resolve}, with the other port. */
  List<Address> resolveOtherwise(String seed) throws UnknownHostException {
    return resolve(seed, !usualFirst);
  }

  /** Somebody was found at the other port. */
  void preferOther() {
    usualFirst = !usualFirst;
  }

  private List<Address> resolve(String seed, boolean usually) throws UnknownHostException {
    return (usually ? usual : own)
        .resolve(seed).stream()
            .map(target -> new Address(target.address(), target.nodeName()))
            .toList();
  }
}
