package io.memberlist.spring.test;

import io.memberlist.spring.autoconfigure.MemberlistConnectionDetails;
import io.memberlist.spring.autoconfigure.MemberlistProperties;
import java.util.LinkedHashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Supplies the seeds of the in-memory cluster, and the label and keys from the properties. */
final class PeerConnectionDetails implements MemberlistConnectionDetails {

  private final MemberlistProperties properties;
  private final List<String> seeds;

  PeerConnectionDetails(MemberlistProperties properties, List<String> seeds) {
    this.properties = properties;
    this.seeds = seeds;
  }

  @Override
  public List<String> getSeeds() {
    return seeds;
  }

  @Override
  public @Nullable String getLabel() {
    return properties.getLabel();
  }

  @Override
  public List<String> getKeys() {
    var keys = new LinkedHashSet<String>();
    var secret = properties.getSecretKey();
    if (secret != null && !secret.isEmpty()) {
      keys.add(secret);
    }
    keys.addAll(properties.getEncryption().getKeys());
    return List.copyOf(keys);
  }
}
