package io.memberlist.spring.autoconfigure;

import io.memberlist.ConfigException.Violation;
import io.memberlist.Internal;
import java.util.List;

/**
 * Properties that validate themselves. All beans of this type are checked before the node is
 * configured, so that a failed start lists every violation.
 *
 * @hidden
 */
@Internal
public interface CheckedProperties {

  /** Returns the violations, whose fields are full property names. */
  List<Violation> violations();
}
