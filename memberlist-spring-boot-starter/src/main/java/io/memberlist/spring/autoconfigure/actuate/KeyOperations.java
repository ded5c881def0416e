package io.memberlist.spring.autoconfigure.actuate;

import io.memberlist.InvalidKeyException;
import io.memberlist.Keyring;
import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.actuate.OperationDescriptors.Key;
import io.memberlist.spring.autoconfigure.actuate.OperationDescriptors.Keys;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/** Shows and changes the keyring of this node; keys are known by fingerprints. */
final class KeyOperations {

  private static final int FINGERPRINT_BYTES = 8;

  private final Memberlist memberlist;

  private final Consumer<Keyring> changed;

  /** Calls {@code changed} after every change to the keyring. */
  KeyOperations(Memberlist memberlist, Consumer<Keyring> changed) {
    this.memberlist = memberlist;
    this.changed = changed;
  }

  Keys keys() {
    var keys = memberlist.keyring().map(Keyring::keys).orElse(List.of());
    var shown = new ArrayList<Key>();
    for (var key : keys) {
      shown.add(new Key(fingerprint(key), key.length * Byte.SIZE, shown.isEmpty()));
    }
    return new Keys(!shown.isEmpty(), shown);
  }

  /** Adds a key in base64. */
  Keys add(@Nullable String text, boolean primary) {
    var key = decode(text);
    var ring =
        memberlist
            .keyring()
            .orElseThrow(
                () -> RefusalException.conflict("This node was configured without a keyring."));
    if (ring.size() == 0 && memberlist.config().gossipVerifyIncoming()) {
      throw RefusalException.conflict(
          "Encryption was off when this node started: a key would cut it off from all members that"
              + " have none. Set 'memberlist.gossip-verify-incoming' to false everywhere first.");
    }
    ring.add(key);
    if (primary) {
      ring.use(key);
    }
    changed.accept(ring);
    return keys();
  }

  Keys use(String fingerprint) {
    var ring = ring();
    ring.use(find(ring, fingerprint));
    changed.accept(ring);
    return keys();
  }

  void remove(String fingerprint) {
    var ring = ring();
    var key = find(ring, fingerprint);
    try {
      ring.remove(key);
      changed.accept(ring);
    } catch (IllegalArgumentException e) {
      throw RefusalException.conflict(
          "The primary key cannot be removed; make another key primary first.");
    }
  }

  private Keyring ring() {
    return memberlist.keyring().orElseThrow(KeyOperations::unknown);
  }

  private static byte[] find(Keyring ring, String fingerprint) {
    return ring.keys().stream()
        .filter(key -> fingerprint(key).equalsIgnoreCase(fingerprint))
        .findFirst()
        .orElseThrow(KeyOperations::unknown);
  }

  /** Does not echo the fingerprint, in case the caller passed the key by mistake. */
  private static RefusalException unknown() {
    return RefusalException.notFound("There is no key with this fingerprint.");
  }

  private static byte[] decode(@Nullable String text) {
    if (text == null || text.isBlank()) {
      throw RefusalException.badRequest("A base64-encoded key is required.", "key");
    }
    try {
      return Keyring.parseKey(text);
    } catch (InvalidKeyException e) {
      var problem = StringUtils.capitalize(String.valueOf(e.getMessage())) + ".";
      throw RefusalException.badRequest(problem, "key");
    }
  }

  static String fingerprint(byte[] key) {
    try {
      var digest = MessageDigest.getInstance("SHA-256").digest(key);
      return HexFormat.of().formatHex(Arrays.copyOf(digest, FINGERPRINT_BYTES));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }
}
