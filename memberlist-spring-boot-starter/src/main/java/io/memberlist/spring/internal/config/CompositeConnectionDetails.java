package io.memberlist.spring.internal.config;

import io.memberlist.spring.autoconfigure.MemberlistConnectionDetails;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;

/**
 * Combines several connection details, because Docker Compose and Testcontainers create one bean
 * per container.
 */
public record CompositeConnectionDetails(List<MemberlistConnectionDetails> delegates)
    implements MemberlistConnectionDetails {

  /** Returns the only or primary bean, or else a composite of all. */
  public static MemberlistConnectionDetails of(ObjectProvider<MemberlistConnectionDetails> beans) {
    var unique = beans.getIfUnique();
    return unique != null ? unique : new CompositeConnectionDetails(beans.orderedStream().toList());
  }

  @Override
  public List<String> getSeeds() {
    return delegates.stream().flatMap(details -> details.getSeeds().stream()).distinct().toList();
  }

  /** Returns the first label that is set. */
  @Override
  public @Nullable String getLabel() {
    return delegates.stream()
        .map(MemberlistConnectionDetails::getLabel)
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  @Override
  public List<String> getKeys() {
    return delegates.stream().flatMap(details -> details.getKeys().stream()).distinct().toList();
  }

  /** Omits the keys, which are secret. */
  @Override
  public String toString() {
    return "MemberlistConnectionDetails[" + delegates.size() + " together]";
  }
}
