package io.memberlist.spring.internal.config;

import io.memberlist.spring.autoconfigure.MemberlistConnectionDetails;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;

/**
 * Several connection details as one: Docker Compose and Testcontainers make some for each
 * container.
 */
public record CompositeConnectionDetails(List<MemberlistConnectionDetails> delegates)
    implements MemberlistConnectionDetails {

  /** The only or primary bean, else all of them together. */
  public static MemberlistConnectionDetails of(ObjectProvider<MemberlistConnectionDetails> beans) {
    var unique = beans.getIfUnique();
    return unique != null ? unique : new CompositeConnectionDetails(beans.orderedStream().toList());
  }

  @Override
  public List<String> getSeeds() {
    return delegates.stream().flatMap(details -> details.getSeeds().stream()).distinct().toList();
  }

  /** Of the first that has one. */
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

  /** Keys are secret. */
  @Override
  public String toString() {
    return "MemberlistConnectionDetails[" + delegates.size() + " together]";
  }
}
