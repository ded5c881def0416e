package io.memberlist.simulator;

import io.memberlist.Config;
import java.util.Locale;

/** The variant of the protocol that a simulation runs. */
public enum Variant {
  /** The protocol of Go's memberlist, without additions. */
  COMPAT,
  /** The protocol with all additions of this library. */
  IMPROVED;

  /** Applies this variant to a configuration. */
  public Config.Builder configure(Config.Builder config) {
    return this == IMPROVED ? config.withImprovements() : config;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
