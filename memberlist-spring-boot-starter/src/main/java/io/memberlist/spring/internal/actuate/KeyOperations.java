package io.memberlist.spring.internal.actuate;

import static io.memberlist.cluster.keys.KeyRotation.fingerprint;

import io.memberlist.InvalidKeyException;
import io.memberlist.Keyring;
import io.memberlist.Memberlist;
import io.memberlist.spring.internal.actuate.OperationDescriptors.Key;
import io.memberlist.spring.internal.actuate.OperationDescriptors.Keys;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/** The endpoint's operations on this node's keyring. Keys are identified by fingerprint. */
final class KeyOperations {

  private final Memberlist memberlist;

  KeyOperations(Memberlist memberlist) {
    this.memberlist = memberlist;
  }

  Keys keys() {
    var keys = memberlist.keyring().map(Keyring::keys).orElse(List.of());
    var described = new ArrayList<Key>();
    for (var key : keys) {
      described.add(new Key(fingerprint(key), key.length * Byte.SIZE, described.isEmpty()));
    }
    return new Keys(!described.isEmpty(), described);
  }

  /** Adds a base64-encoded key to the keyring. */
  Keys add(@Nullable String text, boolean primary) {
    var key = decode(text);
    var ring =
        memberlist
            .keyring()
            .orElseThrow(
                () -> EndpointException.conflict("This node was configured without a keyring."));
    if (ring.size() == 0 && memberlist.config().gossipVerifyIncoming()) {
      throw EndpointException.conflict(
          "Encryption was off when this node started: a key would cut it off from all members that"
              + " have none. Set 'memberlist.gossip-verify-incoming' to false everywhere first.");
    }
    ring.add(key);
    if (primary) {
      ring.use(key);
    }
    return keys();
  }

  Keys use(String fingerprint) {
    var ring = ring();
    ring.use(find(ring, fingerprint));
    return keys();
  }

  void remove(String fingerprint) {
    var ring = ring();
    var key = find(ring, fingerprint);
    try {
      ring.remove(key);
    } catch (IllegalArgumentException _) {
      throw EndpointException.conflict(
          "The primary key cannot be removed; make another key primary first.");
    }
  }

  private Keyring ring() {
    return memberlist.keyring().orElseThrow(KeyOperations::unknownKey);
  }

  private static byte[] find(Keyring ring, String fingerprint) {
    return ring.keys().stream()
        .filter(key -> fingerprint(key).equalsIgnoreCase(fingerprint))
        .findFirst()
        .orElseThrow(KeyOperations::unknownKey);
  }

  /**
   * Returns the error for an unknown fingerprint. It omits the fingerprint, in case the caller
   * passed the key by mistake.
   */
  private static EndpointException unknownKey() {
    return EndpointException.notFound("There is no key with this fingerprint.");
  }

  static byte[] decode(@Nullable String text) {
    if (text == null || text.isBlank()) {
      throw EndpointException.badRequest("A base64-encoded key is required.", "key");
    }
    try {
      return Keyring.parseKey(text);
    } catch (InvalidKeyException e) {
      var problem = StringUtils.capitalize(String.valueOf(e.getMessage())) + ".";
      throw EndpointException.badRequest(problem, "key");
    }
  }
}
