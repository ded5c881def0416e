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
 * Hands the new primary key to nodes that start with only the old key, between a rotation and the
 * removal of the old key. This class is also the receiving side, which installs the key on such a
 * node.
 *
 * <p>Only a key that a rotation has made primary is offered, because all members hold that key. A
 * key that was merely configured is never offered, because an outdated configuration could then
 * bring back a removed key. The keyring's monitor guards all fields.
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

  /**
   * Records the key that a step of a key rotation or removal has made primary or removed on this
   * member.
   */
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
        // The keyring already had the received key, perhaps from another member.
        return true;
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

  /**
   * Saves the keyring after a new key has been received from another member. A failure to save is
   * only logged, because this node can ask for the key again after a restart.
   */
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
