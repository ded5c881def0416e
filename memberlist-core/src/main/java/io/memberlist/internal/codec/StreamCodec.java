package io.memberlist.internal.codec;

import io.memberlist.Keyring;
import io.memberlist.internal.wire.Ack;
import io.memberlist.internal.wire.CodecRefusal;
import io.memberlist.internal.wire.CompressBody;
import io.memberlist.internal.wire.MalformedMessageException;
import io.memberlist.internal.wire.MalformedMessageException.Reason;
import io.memberlist.internal.wire.MessageType;
import io.memberlist.internal.wire.MessageWriter;
import io.memberlist.internal.wire.MsgpackReader;
import io.memberlist.internal.wire.Ping;
import io.memberlist.internal.wire.PushNodeState;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes stream messages, with their compression, encryption and label. Thread-safe.
 *
 * <p>A message that exceeds the limits of every receiver is not encoded. Instead, an {@link
 * IllegalArgumentException} names its size and the limit.
 */
public final class StreamCodec {

  /**
   * Streams decompress one at a time, so that many small messages cannot fill the heap together.
   */
  private static final Lock DECOMPRESSION_LOCK = new ReentrantLock();

  /** An encrypted message above 60 % of what is accepted deserves a warning. */
  public static final long LARGE_FRAME = 12_582_912;

  /** The maximum plaintext length of a stream message. */
  static final int MAX_PLAIN = 40 * 1024 * 1024;

  /** The maximum length of a compressed stream message: the data plus its wrapper. */
  private static final int MAX_COMPRESSED = 64 * 1024 * 1024 + 1024;

  private static final int MAX_ERROR_BYTES = 200;

  private final Supplier<CodecSettings> settings;
  private final NonceSource nonces;
  private final LongConsumer frameSizeListener;

  /**
   * Creates a codec that fetches the settings for each message, so that changes apply at once.
   *
   * @param frameSizeListener receives the announced length of each encrypted frame, before the
   *     limit is checked
   */
  public StreamCodec(
      Supplier<CodecSettings> settings, NonceSource nonces, LongConsumer frameSizeListener) {
    this.settings = settings;
    this.nonces = nonces;
    this.frameSizeListener = frameSizeListener;
  }

  /** Returns the header that the dialler writes first, which is empty if there is no label. */
  public byte[] labelHeader() {
    return LabelLayer.header(settings.get().label());
  }

  /**
   * Encodes a push/pull message.
   *
   * @throws IllegalArgumentException if the records, the user state or the whole message exceed
   *     their limit
   */
  public byte[] encodePushPull(
      boolean join, List<PushNodeState> nodes, byte @Nullable [] userState) {
    checkLimit("records of a state exchange", nodes.size(), InboundFrame.MAX_NODES);
    checkLimit(
        "bytes of user state",
        userState == null ? 0 : userState.length,
        InboundFrame.MAX_USER_BYTES);
    return encode(new MessageWriter().encodePushPull(join, nodes, userState));
  }

  /**
   * Encodes a user message.
   *
   * @throws IllegalArgumentException if the payload, or its encrypted frame, exceeds 20 MiB
   */
  public byte[] encodeUser(byte[] payload) {
    checkLimit("bytes of a user message", payload.length, InboundFrame.MAX_USER_BYTES);
    return encode(new MessageWriter().encodeStreamUser(payload));
  }

  /** A channel's frame is not compressed, which would cost more time than all the rest. */
  public byte[] encodePing(Ping ping) {
    return encode(new MessageWriter().encode(ping), ping.frame() == null);
  }

  public byte[] encodeAck(Ack ack) {
    return encode(new MessageWriter().encode(ack));
  }

  /** Encodes an ack for a peer that lacks the primary key, with a key that the peer has. */
  public byte[] encodeAck(Ack ack, byte[] key) {
    return seal(
        Buf.of(new MessageWriter().encode(ack)), Keyring.of(key).snapshot(), settings.get());
  }

  /** Encodes an error message, truncating the text to 200 bytes. */
  public byte[] encodeError(String text) {
    return encode(new MessageWriter().encodeError(truncate(text)));
  }

  /**
   * Reads a request on an accepted stream, after checking and removing the label.
   *
   * @throws MalformedMessageException if the request is invalid; see {@link #deservesErrorReply}
   * @throws IOException if the stream fails or times out
   */
  public InboundFrame accept(InputStream in) throws IOException {
    var current = settings.get();
    var labelled = LabelLayer.decode(in);
    LabelLayer.check(
        labelled.label(), LabelLayer.bytes(current.label()), current.skipInboundLabelCheck());
    return readFrame(labelled.rest().read(), labelled.rest(), current);
  }

  /**
   * Returns whether a refused request gets an error reply. A peer that has closed the stream gets
   * none, nor does one with another label, which could not read it.
   */
  public static boolean deservesErrorReply(MalformedMessageException refused) {
    return refused.refusal() != CodecRefusal.END_OF_STREAM && refused.reason() != Reason.LABEL;
  }

  /**
   * Reads the reply on a dialled stream, which has no label. An unknown type byte comes from some
   * other program, so it is passed to the caller instead of being reported as missing encryption.
   */
  public InboundFrame readAnswer(InputStream in) throws IOException {
    int type = in.read();
    return type > MessageType.ERROR ? plainFrame(type, in) : readFrame(type, in, settings.get());
  }

  private static InboundFrame plainFrame(int type, InputStream in) {
    return InboundFrame.of(type, new MsgpackReader(new BoundedInputStream(in, MAX_PLAIN - 1L)));
  }

  private byte[] encode(byte[] message) {
    return encode(message, true);
  }

  /** Compresses the message if that makes it shorter, then encrypts it if configured. */
  private byte[] encode(byte[] message, boolean compressible) {
    var current = settings.get();
    checkLimit("bytes of a stream message", message.length, MAX_PLAIN);
    Buf content = Buf.of(message);
    if (compressible && current.compress()) {
      byte[] target = new byte[CompressionLayer.HEADER_RESERVE + message.length];
      Buf wrapped = new CompressionLayer().encode(content, target, 0, message.length - 1);
      content = wrapped == null ? content : wrapped;
    }
    var keys = current.encryptionKeys();
    if (keys == null) {
      return content.length() == content.array().length ? content.array() : content.toArray();
    }
    return seal(content, keys, current);
  }

  private byte[] seal(Buf content, Keyring.Snapshot keys, CodecSettings current) {
    int version = current.encryptionVersion();
    checkLimit(
        "bytes of an encrypted stream message",
        CryptoLayer.sealedLength(version, content.length()),
        StreamFrame.MAX_CIPHERTEXT_LENGTH);
    byte[] nonce = new byte[CryptoLayer.NONCE_LENGTH];
    nonces.next(nonce);
    return StreamFrame.seal(keys, version, nonce, content, LabelLayer.bytes(current.label()));
  }

  /** Reads a message, and removes its encryption and compression. */
  private InboundFrame readFrame(int type, InputStream in, CodecSettings current)
      throws IOException {
    var keys = current.decryptionKeys();
    if (type < 0) {
      throw CodecRefusal.END_OF_STREAM.with("the stream ended before a message");
    }
    if (type == MessageType.ENCRYPT) {
      if (keys == null) {
        throw CodecRefusal.ENCRYPTED_BUT_NO_KEY.with(
            "the message is encrypted but no key is configured");
      }
      var opened = StreamFrame.open(keys, in, LabelLayer.bytes(current.label()), frameSizeListener);
      Buf plain = opened.plain();
      boolean compressed = plain.u8(0) == MessageType.COMPRESS;
      var frame = compressed ? decompress(plain.skip(1).reader()) : InboundFrame.of(plain);
      return frame.decryptedWith(keys.key(opened.keyIndex()));
    }
    if (keys != null && current.verifyIncoming()) {
      throw CodecRefusal.PLAINTEXT_BUT_KEY.with(
          "encryption is configured but the message is not encrypted");
    }
    if (type == MessageType.COMPRESS) {
      var bounded = new BoundedInputStream(in, MAX_COMPRESSED);
      return decompress(new MsgpackReader(bounded));
    }
    return plainFrame(type, in);
  }

  /** Decompresses a message. A truncated wrapper only means that the peer has closed the stream. */
  private static InboundFrame decompress(MsgpackReader source) throws IOException {
    Buf message;
    try {
      var wrapper = new CompressBody(source.read(CompressBody.SCHEMA));
      DECOMPRESSION_LOCK.lock();
      try {
        message = new CompressionLayer().decode(wrapper);
      } finally {
        DECOMPRESSION_LOCK.unlock();
      }
    } catch (MalformedMessageException e) {
      throw switch (e.refusal()) {
        case END_OF_STREAM -> CodecRefusal.END_OF_STREAM.with("the stream ended inside a message");
        case BODY_MALFORMED, DECOMPRESS_FAILED ->
            CodecRefusal.STREAM_REFUSED.with("compression wrapper: " + e.getMessage());
        default -> e;
      };
    }
    if (message.isEmpty()) {
      throw CodecRefusal.STREAM_REFUSED.with("the decompressed message is empty");
    }
    return InboundFrame.of(message);
  }

  private static void checkLimit(String what, long value, long limit) {
    if (value > limit) {
      throw new IllegalArgumentException(
          value + " " + what + " are more than any member accepts; the limit is " + limit);
    }
  }

  private static String truncate(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    int end = Math.min(bytes.length, MAX_ERROR_BYTES);
    while (end > 0 && end < bytes.length && (bytes[end] & 0xc0) == 0x80) {
      end--;
    }
    return new String(bytes, 0, end, StandardCharsets.UTF_8);
  }
}
