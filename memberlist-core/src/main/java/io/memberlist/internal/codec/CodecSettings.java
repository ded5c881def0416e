package io.memberlist.internal.codec;

import io.memberlist.Config;
import io.memberlist.Keyring;
import org.jspecify.annotations.Nullable;

/**
 * The settings that decide how a node encodes and decodes packets and streams.
 *
 * @param label the cluster's label, or empty for none
 * @param skipInboundLabelCheck whether something in front of the node checks and removes the label
 * @param keyring the keys, or null; encryption is enabled while the keyring holds a key
 * @param verifyIncoming whether plaintext is refused while encryption is enabled
 * @param verifyOutgoing whether output is encrypted while encryption is enabled
 * @param compress whether messages are compressed if that makes them shorter
 * @param encryptionVersion the version to send: 0 (padded) or 1
 */
public record CodecSettings(
    String label,
    boolean skipInboundLabelCheck,
    @Nullable Keyring keyring,
    boolean verifyIncoming,
    boolean verifyOutgoing,
    boolean compress,
    int encryptionVersion) {

  public static CodecSettings of(Config config) {
    return new CodecSettings(
        config.label(),
        config.skipInboundLabelCheck(),
        config.keyring(),
        config.gossipVerifyIncoming(),
        config.gossipVerifyOutgoing(),
        config.enableCompression(),
        config.protocolVersion() < 2 ? 0 : 1);
  }

  public boolean encryptionEnabled() {
    return decryptionKeys() != null;
  }

  /** Returns the keys for incoming messages, or null while encryption is disabled. */
  Keyring.@Nullable Snapshot decryptionKeys() {
    return keyring == null || keyring.size() == 0 ? null : keyring.snapshot();
  }

  /** Returns the keys for outgoing messages, or null if they are sent as plaintext. */
  Keyring.@Nullable Snapshot encryptionKeys() {
    return verifyOutgoing ? decryptionKeys() : null;
  }
}
