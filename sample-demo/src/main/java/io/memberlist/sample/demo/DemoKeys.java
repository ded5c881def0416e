package io.memberlist.sample.demo;

import io.memberlist.InvalidKeyException;
import io.memberlist.Keyring;
import io.memberlist.Memberlist;
import io.memberlist.cluster.keys.ClusterKeys;
import io.memberlist.cluster.keys.KeyRotation;
import io.memberlist.cluster.keys.KeyRotationException;
import io.memberlist.spring.internal.ui.Recorders;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

/**
 * Changes the key of the whole cluster with {@link KeyRotation}, also in other processes. The
 * timeline gets only fingerprints.
 */
final class DemoKeys {

  private final Memberlist own;
  private final @Nullable KeyRotation rotation;
  private final Recorders recorders;

  DemoKeys(Memberlist own, @Nullable KeyRotation rotation, Recorders recorders) {
    this.own = own;
    this.rotation = rotation;
    this.recorders = recorders;
  }

  /** Makes all members encrypt with a key, which is given in Base64. */
  void rotate(String base64) {
    var key = parse(base64);
    await("now encrypting with key " + KeyRotation.fingerprint(key), rotation().rotate(key));
  }

  /** Returns the fingerprint of a key, which is given in Base64. */
  static String fingerprint(String base64) {
    return KeyRotation.fingerprint(parse(base64));
  }

  /** Returns the fingerprint of the key that encrypts, or null without encryption. */
  @Nullable String inUse() {
    return keys().stream().findFirst().map(KeyRotation::fingerprint).orElse(null);
  }

  private static byte[] parse(String base64) {
    try {
      return Keyring.parseKey(base64);
    } catch (InvalidKeyException _) {
      throw new RefusedException(HttpStatus.BAD_REQUEST, "a key is 16, 24 or 32 bytes in Base64");
    }
  }

  /** Lets a change of keys go on without a member that others may still miss. */
  void dismiss(String member) {
    if (rotation != null) {
      rotation.dismiss(member);
    }
  }

  /** Removes all keys but the one that encrypts. */
  void removeOld() {
    var calls = rotation();
    for (var old : keys().stream().skip(1).map(KeyRotation::fingerprint).toList()) {
      await("removed key " + old, calls.remove(old));
    }
  }

  private List<byte[]> keys() {
    return own.keyring().map(Keyring::keys).orElse(List.of());
  }

  private KeyRotation rotation() {
    if (rotation == null || keys().isEmpty()) {
      throw new RefusedException(
          HttpStatus.CONFLICT,
          "start with memberlist.secret-key, and leave memberlist.encryption.rotation.enabled on");
    }
    return rotation;
  }

  private void await(String done, CompletableFuture<ClusterKeys> call) {
    try {
      recorders.note("key", null, done + " on " + call.join().members().size() + " members");
    } catch (CompletionException e) {
      if (e.getCause() instanceof KeyRotationException refusal) {
        throw new RefusedException(HttpStatus.CONFLICT, String.valueOf(refusal.getMessage()));
      }
      throw e;
    }
  }
}
