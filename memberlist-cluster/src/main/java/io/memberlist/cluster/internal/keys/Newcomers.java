package io.memberlist.cluster.internal.keys;

import static io.memberlist.cluster.internal.keys.KeyHolder.log;

import io.memberlist.KeyHandover;
import io.memberlist.Keyring;
import io.memberlist.cluster.keys.KeyringStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the time between a rotation and the removal safe for nodes that start with the old key.
 *
 * <p>Only a key that a call has made primary is passed on, because all members hold that one. A
 * node that merely starts with some key offers nothing, or an outdated configuration could bring a
 * removed key back. The keyring's monitor guards all fields.
 */
final class Newcomers implements KeyHandover {

  private final Keyring ring;
  private final @Nullable KeyringStore store;
  private final Set<String> agreed = new HashSet<>();
  private final Set<String> removed = new HashSet<>();

  Newcomers(Keyring ring, @Nullable KeyringStore store) {
    this.ring = ring;
    this.store = store;
  }

  /** Notes a step that this member has taken. */
  void took(Step step) {
    if (step.kind() == Step.Kind.USE) {
      agreed.add(step.fingerprint());
    } else if (step.kind() == Step.Kind.REMOVE) {
      removed.add(step.fingerprint());
    }
  }

  @Override
  public byte @Nullable [] offer() {
    synchronized (ring) {
      var primary = ring.snapshot().key(0);
      return agreed.contains(Fingerprints.of(primary)) ? primary : null;
    }
  }

  @Override
  public boolean accept(byte[] key) {
    var fingerprint = Fingerprints.of(key);
    synchronized (ring) {
      if (removed.contains(fingerprint)) {
        return false;
      }
      int held = ring.size();
      ring.add(key);
      if (ring.size() == held) {
        return agreed.contains(fingerprint); // The answer of another seed may have been faster.
      }
      ring.use(key);
      agreed.add(fingerprint);
      save();
    }
    log.warn(
        "The cluster has changed its key to {}, which this node has got from a member. Put that"
            + " key into the configuration before the old one is removed",
        fingerprint);
    return true;
  }

  /** A key that is not saved is still used, because the next start can ask for it again. */
  private void save() {
    try {
      if (store != null) {
        store.save(ring);
      }
    } catch (IOException | UncheckedIOException e) {
      log.warn("Cannot save the key that this node has got from a member", e);
    }
  }
}
