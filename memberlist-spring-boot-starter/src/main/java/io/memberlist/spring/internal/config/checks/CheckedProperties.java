package io.memberlist.spring.internal.config.checks;

import io.memberlist.ConfigException.Violation;
import java.util.List;

/**
 * Properties that validate themselves. The beans of this type are checked when the starter builds
 * the node's configuration, so that one exception lists the violations of all of them.
 */
public interface CheckedProperties {

  /** Returns the violations. The {@code field} of each is the full name of a property. */
  List<Violation> violations();
}
