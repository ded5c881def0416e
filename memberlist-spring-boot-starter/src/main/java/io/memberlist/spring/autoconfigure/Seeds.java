package io.memberlist.spring.autoconfigure;

import io.memberlist.Internal;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;

/**
 * Supplies the members to join. Each call queries the connection details, then every {@link
 * SeedProvider}, then the members known before the node started.
 *
 * @hidden
 */
@Internal
public final class Seeds {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.join");

  private final MemberlistConnectionDetails details;
  private final ObjectProvider<SeedProvider> providers;
  private final ObjectProvider<PeersFile> peersFile;
  private final boolean standalone;

  Seeds(
      MemberlistConnectionDetails details,
      ObjectProvider<SeedProvider> providers,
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

  /** Returns whether there is any seed or seed provider. */
  public boolean any() {
    return !standalone && (!details.getSeeds().isEmpty() || anyBesidesConfigured());
  }

  boolean anyBesidesConfigured() {
    return providers.stream().findAny().isPresent()
        || peersFile.stream().anyMatch(file -> !file.delegate.formerMembers().isEmpty());
  }

  /** Returns all seeds and former members, without duplicates. */
  public List<String> get() {
    if (standalone) {
      return List.of();
    }
    var all = configuredAndProvided();
    peersFile.ifAvailable(file -> all.addAll(file.delegate.formerMembers()));
    return List.copyOf(all);
  }

  /** Like {@link #get()}, with the former members marked so that a join verifies their names. */
  public List<String> forJoin() {
    if (standalone) {
      return List.of();
    }
    var file = peersFile.getIfAvailable();
    var seeds = configuredAndProvided();
    return file == null ? List.copyOf(seeds) : file.delegate.withSeeds(seeds);
  }

  /** A provider that fails is logged and skipped. */
  private Set<String> configuredAndProvided() {
    var all = new LinkedHashSet<>(details.getSeeds());
    providers
        .orderedStream()
        .forEach(
            provider -> {
              try {
                all.addAll(provider.seeds());
              } catch (RuntimeException e) {
                log.warn(
                    "Seed provider {} failed and was skipped", provider.getClass().getName(), e);
              }
            });
    return all;
  }
}
