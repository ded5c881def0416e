package io.memberlist.spring.internal.node.join;

import io.memberlist.internal.UntrustedText;
import io.memberlist.internal.net.CurrentSeeds;
import io.memberlist.internal.net.FormerMember;
import io.memberlist.internal.net.IpAddress;
import io.memberlist.internal.net.MachineAddress;
import io.memberlist.internal.net.Seed;
import io.memberlist.join.PeersFile;
import io.memberlist.spring.autoconfigure.MemberlistConnectionDetails;
import io.memberlist.spring.autoconfigure.SeedProvider;
import io.memberlist.spring.internal.config.LocalPort;
import io.memberlist.spring.internal.config.PropertiesMemberlistConnectionDetails;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.springframework.beans.factory.ObjectProvider;

/**
 * Supplies the members to join. They come from the connection details, then from every {@link
 * SeedProvider}, then from the peers file, which lists former members.
 */
public final class Seeds {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.join");

  // Transient, so that a JSON mapper that reads fields does not reach the encryption keys.
  private final transient MemberlistConnectionDetails details;

  private final transient Supplier<List<SeedProvider>> providers;
  private final ObjectProvider<PeersFile> peersFile;
  private final boolean standalone;

  /** The loopback address of a node that is confined to its machine, or null. */
  private volatile @Nullable String confinedTo;

  /**
   * The seeds that were used in a join and came only from providers. They are tracked because the
   * node remembers every seed that it joined with, even after a provider has dropped it.
   */
  private final Set<String> providedForJoin = ConcurrentHashMap.newKeySet();

  /**
   * The latest seeds of each provider, by the provider's index. A failure or an empty list may
   * indicate an outage, so the previous seeds are kept.
   */
  private final Map<Integer, Set<String>> lastAnswers = new ConcurrentHashMap<>();

  /** The indexes of the providers whose latest call failed. Only the first failure is a warning. */
  private final Set<Integer> failing = ConcurrentHashMap.newKeySet();

  private volatile boolean complete = true;

  public Seeds(
      MemberlistConnectionDetails details,
      Supplier<List<SeedProvider>> providers,
      ObjectProvider<PeersFile> peersFile,
      boolean standalone) {
    this.details = details;
    this.providers = providers;
    this.peersFile = peersFile;
    this.standalone = standalone;
  }

  /** Returns only the seeds from the connection details, without querying any provider. */
  public List<String> configured() {
    return standalone ? List.of() : List.copyOf(details.getSeeds());
  }

  /** Returns whether there is any seed, seed provider or former member; false if standalone. */
  public boolean any() {
    return !standalone && (!details.getSeeds().isEmpty() || anyBesidesConfigured());
  }

  /** Like {@link #any}, but the peers file does not count, since it is empty at the first start. */
  public boolean hasSource() {
    return !configured().isEmpty() || (!standalone && !providers.get().isEmpty());
  }

  /** Returns whether there is no seed but the node itself, and the settings do not say so. */
  public boolean leadNowhereFrom(int ownPort) {
    return providers.get().isEmpty()
        && !(details instanceof PropertiesMemberlistConnectionDetails properties
            && properties.saysNone())
        && configured().stream()
            .allMatch(seed ->
                LocalPort.areLoopback(List.of(seed))
                    && Seed.parse(seed, ownPort).port() == ownPort);
  }

  public boolean anyBesidesConfigured() {
    return !providers.get().isEmpty() || !formerMembers().isEmpty();
  }

  /** Returns the seeds in the properties, or none if other connection details replace them. */
  public List<String> inProperties() {
    return details instanceof PropertiesMemberlistConnectionDetails ? configured() : List.of();
  }

  /** Returns why a seed may be on another machine, or nothing if none can. Asks no provider. */
  public Optional<String> whyBeyondThisMachine() {
    if (!(details instanceof PropertiesMemberlistConnectionDetails)) {
      return Optional.of(
          "its seeds come from Docker Compose, Testcontainers or a MemberlistConnectionDetails bean");
    }
    if (!providers.get().isEmpty()) {
      return Optional.of("its seeds come from 'memberlist.join.jdbc' or a SeedProvider bean");
    }
    return firstBeyondLoopback(configured())
        .map(seed -> "'memberlist.join.seeds' has " + seed)
        .or(() ->
            firstBeyondLoopback(formerMembers())
                .map(member -> "the file in 'memberlist.rejoin.peers-file' lists " + member));
  }

  private static Optional<String> firstBeyondLoopback(List<String> seeds) {
    return seeds.stream()
        .filter(seed -> !Seed.isLoopback(seed))
        .findFirst()
        .map(UntrustedText::escape);
  }

  /**
   * Records that the node listens on this loopback address only. Former members at the machine's
   * other addresses are then looked for there, because the same settings have confined them too.
   */
  public void confineTo(String loopback) {
    confinedTo = loopback;
  }

  private List<String> formerMembers() {
    var file = peersFile.getIfAvailable();
    return file == null ? List.of() : file.formerMembers().stream().map(this::confined).toList();
  }

  /**
   * Returns the last members that left, marked so that a join tries them in the background. They
   * are no seeds, because nothing may wait for a member that has said goodbye.
   */
  public List<String> membersThatLeft() {
    var file = standalone ? null : peersFile.getIfAvailable();
    if (file == null) {
      return List.of();
    }
    return file.withSeeds(List.of()).stream()
        .filter(FormerMember::hasLeft)
        .map(member -> confined(FormerMember.unmarkLeft(member)))
        .filter(member -> confinedTo == null || Seed.isLoopback(member))
        .map(FormerMember::markLeft)
        .toList();
  }

  private String confined(String member) {
    var loopback = confinedTo;
    if (loopback == null || Seed.isLoopback(member)) {
      return member;
    }
    try {
      var seed = Seed.parse(member, 0);
      var ip = IpAddress.parse(seed.host());
      if (ip == null || !MachineAddress.isOfThisMachine(IpAddress.inetAddress(ip))) {
        return member;
      }
      var name = member.substring(0, member.lastIndexOf('/') + 1);
      var host = loopback.contains(":") ? "[" + loopback + "]" : loopback;
      return name + host + (seed.port() == 0 ? "" : ":" + seed.port());
    } catch (IllegalArgumentException _) {
      return member;
    }
  }

  /** Returns all seeds and former members, without duplicates. */
  public List<String> get() {
    if (standalone) {
      return List.of();
    }
    var all = configuredAndProvided(() -> {});
    all.addAll(formerMembers());
    return List.copyOf(all);
  }

  /**
   * Like {@link #get()}, but marks the former members, so that a join first checks that the node at
   * each such address still has the saved name.
   */
  public List<String> forJoin() {
    complete = true;
    var seeds = withMarkedFormerMembers(() -> complete = false);
    lastAnswers.values().forEach(providedForJoin::addAll);
    configured().forEach(providedForJoin::remove);
    return seeds;
  }

  /**
   * Returns whether every provider gave seeds to the latest {@link #forJoin}. One that fails or
   * names nobody leaves it unknown whether there are other members.
   */
  boolean wereComplete() {
    return complete;
  }

  /**
   * Returns a source of the same seeds as {@link #forJoin}. The source also tells which seeds of
   * earlier joins the providers have since dropped.
   */
  public CurrentSeeds forRejoin() {
    return new CurrentSeeds(this::withLastAnswers, this::isWithdrawn);
  }

  /** A provider that fails must not end the search for the seeds that it has named. */
  private List<String> withLastAnswers() {
    var seeds = new LinkedHashSet<>(withMarkedFormerMembers(() -> {}));
    lastAnswers.values().forEach(seeds::addAll);
    return List.copyOf(seeds);
  }

  private boolean isWithdrawn(String seed) {
    return providedForJoin.contains(seed)
        && lastAnswers.values().stream().noneMatch(answer -> answer.contains(seed));
  }

  private List<String> withMarkedFormerMembers(Runnable unanswered) {
    if (standalone) {
      return List.of();
    }
    var seeds = configuredAndProvided(unanswered);
    for (var member : formerMembers()) {
      if (!seeds.contains(member)) {
        seeds.add(FormerMember.mark(member));
      }
    }
    return List.copyOf(seeds);
  }

  /**
   * Returns the configured seeds and those of all providers. A provider that fails is logged and
   * skipped.
   *
   * @param unanswered runs for each provider that fails or names nobody
   */
  private Set<String> configuredAndProvided(Runnable unanswered) {
    var all = new LinkedHashSet<>(details.getSeeds());
    var ordered = providers.get();
    for (int position = 0; position < ordered.size(); position++) {
      var provider = ordered.get(position);
      try {
        var provided = provider.seeds();
        all.addAll(provided);
        failing.remove(position);
        if (!provided.isEmpty()) {
          lastAnswers.put(position, Set.copyOf(provided));
        } else {
          unanswered.run();
        }
      } catch (Exception e) { // Kotlin throws checked exceptions without declaring them.
        unanswered.run();
        log.atLevel(failing.add(position) ? Level.WARN : Level.DEBUG)
            .setCause(e)
            .log("Seed provider {} failed and was skipped", provider.getClass().getName());
        if (e instanceof InterruptedException) {
          Thread.currentThread().interrupt();
        }
      }
    }
    return all;
  }
}
