package io.memberlist.internal.codec;

import io.memberlist.internal.wire.CompressBody;
import io.memberlist.internal.wire.MalformedMessageException;
import io.memberlist.internal.wire.Message;
import io.memberlist.internal.wire.MessageReader;
import io.memberlist.internal.wire.MessageType;
import io.memberlist.internal.wire.Refusal;
import java.util.function.Supplier;

/**
 * One packet to messages, within the limits for what peers may send. Not thread-safe: reuses its
 * buffers and tables.
 */
public final class PacketDecoder {

  /** Compound and compression wrappers inside one another. */
  public static final int MAX_LAYERS = 16;

  /** Takes what is in a packet, in order. */
  public interface Sink {
    /** One message; it owns its arrays, which nobody may change. */
    void message(Message message);

    /** The packet, or a part of it, was refused. */
    void refused(MalformedMessageException reason);

    /** A compound had fewer parts than announced; the others count. */
    void truncated(int missingParts);
  }

  private final Supplier<CodecSettings> settings;
  private final CryptoLayer crypto = new CryptoLayer();
  private final CompressionLayer compression = new CompressionLayer();
  private final MessageReader reader;

  /** Settings are asked anew for each packet. */
  public PacketDecoder(Supplier<CodecSettings> settings) {
    this(settings, new MessageReader());
  }

  /** As {@link #PacketDecoder(Supplier)}, with a reader that others on the same thread may use. */
  public PacketDecoder(Supplier<CodecSettings> settings, MessageReader reader) {
    this.settings = settings;
    this.reader = reader;
  }

  /** Never throws for anything a packet contains. */
  public void decode(byte[] buffer, int offset, int length, Sink sink) {
    compression.beginPacket(length);
    Buf message;
    try {
      message = unwrap(new Buf(buffer, offset, length), settings.get());
    } catch (MalformedMessageException e) {
      sink.refused(e);
      return;
    }
    dispatch(message, 0, sink);
  }

  private Buf unwrap(Buf packet, CodecSettings settings) {
    byte[] ownLabel = LabelLayer.bytes(settings.label());
    var labelled = LabelLayer.decode(packet);
    LabelLayer.check(labelled.label(), ownLabel, settings.skipInboundLabelCheck());
    Buf plain = decrypt(labelled.rest(), ownLabel, settings);
    return CrcLayer.isPresent(plain) ? CrcLayer.decode(plain) : plain;
  }

  private Buf decrypt(Buf packet, byte[] label, CodecSettings settings) {
    var keys = settings.decryptionKeys();
    if (keys == null) {
      return packet;
    }
    try {
      return crypto.open(keys, packet, label).plain();
    } catch (MalformedMessageException e) {
      if (settings.verifyIncoming()) {
        throw e;
      }
      return packet;
    }
  }

  /** A part that is refused does not keep the others from counting. */
  private void dispatch(Buf message, int depth, Sink sink) {
    try {
      if (message.isEmpty()) {
        throw Refusal.EMPTY_MESSAGE.at(message.offset(), "missing type byte");
      }
      int type = message.u8(0);
      boolean layer = type == MessageType.COMPOUND || type == MessageType.COMPRESS;
      if (layer && depth == MAX_LAYERS) {
        throw Refusal.NESTED_TOO_DEEPLY.at(message.offset(), "more than " + MAX_LAYERS + " layers");
      }
      Buf body = message.skip(1);
      switch (type) {
        case MessageType.COMPOUND -> dispatchCompound(body, depth + 1, sink);
        case MessageType.COMPRESS -> dispatch(decompress(body), depth + 1, sink);
        default -> sink.message(read(type, body));
      }
    } catch (MalformedMessageException e) {
      sink.refused(e);
    }
  }

  private void dispatchCompound(Buf body, int depth, Sink sink) {
    var compound = CompoundLayer.decode(body);
    for (var part : compound.parts()) {
      dispatch(part, depth, sink);
    }
    if (compound.missing() > 0) {
      sink.truncated(compound.missing());
    }
  }

  private Buf decompress(Buf body) {
    CompressBody wrapper;
    try {
      wrapper =
          new CompressBody(
              reader.read(CompressBody.SCHEMA, body.array(), body.offset(), body.length()));
    } catch (MalformedMessageException e) {
      throw Refusal.DECOMPRESS_FAILED.at(body.offset() + e.offset(), e.getMessage());
    }
    return compression.decode(wrapper);
  }

  private Message read(int type, Buf body) {
    if (!MessageReader.isMessage(type)) {
      throw Refusal.UNSUPPORTED_TYPE.at(
          body.offset() - 1L, "message type " + type + " is not supported in a packet");
    }
    try {
      return reader.read(type, body.array(), body.offset(), body.length());
    } catch (MalformedMessageException e) {
      throw Refusal.BODY_MALFORMED.at(
          body.offset() + e.offset(), "message of type " + type + ": " + e.getMessage());
    }
  }
}
