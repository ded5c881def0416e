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
public record JoinedConnectionDetails(List<MemberlistConnectionDetails> all)
    implements MemberlistConnectionDetails {

  /** The only or primary bean, else all of them together. */
  public static MemberlistConnectionDetails of(ObjectProvider<MemberlistConnectionDetails> beans) {
    var only = beans.getIfUnique();
    return only != null ? only : new JoinedConnectionDetails(beans.orderedStream().toList());
  }

  @Override
  public List<String> getSeeds() {
    return all.stream().flatMap(details -> details.getSeeds().stream()).distinct().toList();
  }

  /** Of the first that has one. */
  @Override
  public @Nullable String getLabel() {
    return all.stream()
        .map(MemberlistConnectionDetails::getLabel)
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  @Override
  public List<String> getKeys() {
    return all.stream().flatMap(details -> details.getKeys().stream()).distinct().toList();
  }

  /** Keys are secret. */
  @Override
  public String toString() {
    return "MemberlistConnectionDetails[" + all.size() + " together]";
  }
}
