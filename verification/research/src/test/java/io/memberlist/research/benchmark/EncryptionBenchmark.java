package io.memberlist.research.benchmark;

import io.memberlist.Keyring;
import io.memberlist.internal.wire.Message;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.List;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** A packet full of gossip with AES-256-GCM, beside the bare cipher. */
@State(Scope.Thread)
public class EncryptionBenchmark extends NanosPerCall {

  private static final byte[] KEY = new byte[32];
  private static final int TAG = 16;

  private final byte[] content = Announcements.packetful();
  private final List<byte[]> messages = PacketCodec.message(content);
  private final PacketCodec codec = new PacketCodec(Keyring.of(KEY), false);
  private final byte[] packet = codec.packet(messages);

  private final SecretKeySpec key = new SecretKeySpec(KEY, "AES");
  private final Cipher sealing = cipher();
  private final Cipher opening = cipher();
  private final byte[] target = new byte[content.length + TAG];
  private final byte[] nonce = new byte[12];
  private long nonces;
  private final int sealedLength = seal();
  private final byte[] sealed = Arrays.copyOf(target, sealedLength);
  private final byte[] sealedNonce = nonce.clone();

  private static Cipher cipher() {
    try {
      return Cipher.getInstance("AES/GCM/NoPadding");
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has this cipher", e);
    }
  }

  /** Ours. */
  @Benchmark
  public int encrypt() {
    return codec.encode(messages);
  }

  /** The cipher alone. */
  @Benchmark
  public int encryptBaseline() {
    return seal();
  }

  private int seal() {
    ByteBuffer.wrap(nonce).putLong(++nonces);
    return run(sealing, Cipher.ENCRYPT_MODE, nonce, content);
  }

  /** Ours. */
  @Benchmark
  public Message decrypt() {
    return codec.decode(packet, packet.length);
  }

  /** The cipher alone. */
  @Benchmark
  public int decryptBaseline() {
    return run(opening, Cipher.DECRYPT_MODE, sealedNonce, sealed);
  }

  private int run(Cipher cipher, int mode, byte[] iv, byte[] input) {
    try {
      cipher.init(mode, key, new GCMParameterSpec(8 * TAG, iv));
      return cipher.doFinal(input, 0, input.length, target);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }
}
