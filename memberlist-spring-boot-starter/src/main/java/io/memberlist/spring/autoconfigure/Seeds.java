package io.memberlist.spring.autoconfigure;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;

/**
 * Supplies the members to join. Each call queries the connection details, then every {@link
 * SeedProvider}, then the members known before the node started.
 */
public final class Seeds implements Supplier<List<String>> {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.join");

  private final MemberlistConnectionDetails details;
  private final ObjectProvider<SeedProvider> providers;
  private final ObjectProvider<PeersFile> before;
  private final boolean standalone;

  Seeds(
      MemberlistConnectionDetails details,
      ObjectProvider<SeedProvider> providers,
      ObjectProvider<PeersFile> before,
      boolean standalone) {
    this.details = details;
    this.providers = providers;
    this.before = before;
    this.standalone = standalone;
  }

  /** Returns only the seeds from the connection details, without querying any provider. */
  public List<String> configured() {
    return standalone ? List.of() : List.copyOf(details.getSeeds());
  }

  /** Returns whether there is any seed or seed provider. */
  boolean any() {
    return !standalone
        && (!details.getSeeds().isEmpty()
            || providers.stream().findAny().isPresent()
            || before.stream().anyMatch(file -> !file.before().isEmpty()));
  }

  /** Returns all seeds without duplicates. A provider that fails is logged and skipped. */
  @Override
  public List<String> get() {
    if (standalone) {
      return List.of();
    }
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
    before.ifAvailable(file -> all.addAll(file.before()));
    return List.copyOf(all);
  }
}
