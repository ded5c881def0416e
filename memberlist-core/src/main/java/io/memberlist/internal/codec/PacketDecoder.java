package io.memberlist.internal.codec;

import io.memberlist.internal.wire.CodecRefusal;
import io.memberlist.internal.wire.CompressBody;
import io.memberlist.internal.wire.MalformedMessageException;
import io.memberlist.internal.wire.Message;
import io.memberlist.internal.wire.MessageReader;
import io.memberlist.internal.wire.MessageType;
import java.util.function.Supplier;

/**
 * Decodes a packet into messages by removing its layers in order: label, encryption, checksum, then
 * any nesting of compression and compound. Not thread-safe, as it reuses buffers and tables.
 */
public final class PacketDecoder {

  /** The maximum nesting depth of compound and compress messages. */
  public static final int MAX_LAYERS = 16;

  /** Receives the contents of a packet, in order. */
  public interface Sink {
    /** Receives a message. Its arrays are independent of the packet, and must not be modified. */
    void message(Message message);

    /** Reports that the packet, or one part of it, was refused. */
    void refused(MalformedMessageException reason);

    /** Reports a truncated compound message, whose complete parts were still delivered. */
    void truncated(int missingParts);
  }

  private final Supplier<CodecSettings> settings;
  private final CryptoLayer crypto = new CryptoLayer();
  private final CompressionLayer compression = new CompressionLayer();
  private final MessageReader reader;

  /** Creates a decoder that fetches the settings for each packet, so that changes apply at once. */
  public PacketDecoder(Supplier<CodecSettings> settings) {
    this(settings, new MessageReader());
  }

  /** Creates a decoder that shares its reader with other decoders on the same thread. */
  public PacketDecoder(Supplier<CodecSettings> settings, MessageReader reader) {
    this.settings = settings;
    this.reader = reader;
  }

  /** Decodes a packet. Invalid input is reported to the sink and never causes an exception. */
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

  /** Catches errors per part, so that one bad part does not discard the others. */
  private void dispatch(Buf message, int depth, Sink sink) {
    try {
      if (message.isEmpty()) {
        throw CodecRefusal.EMPTY_MESSAGE.at(message.offset(), "missing type byte");
      }
      int type = message.u8(0);
      boolean layer = type == MessageType.COMPOUND || type == MessageType.COMPRESS;
      if (layer && depth == MAX_LAYERS) {
        throw CodecRefusal.NESTED_TOO_DEEPLY.at(
            message.offset(), "more than " + MAX_LAYERS + " layers");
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
      throw CodecRefusal.DECOMPRESS_FAILED.at(body.offset() + e.offset(), e.getMessage());
    }
    return compression.decode(wrapper);
  }

  private Message read(int type, Buf body) {
    if (!MessageReader.isMessage(type)) {
      throw CodecRefusal.UNSUPPORTED_TYPE.at(
          body.offset() - 1L, "message type " + type + " is not supported in a packet");
    }
    try {
      return reader.read(type, body.array(), body.offset(), body.length());
    } catch (MalformedMessageException e) {
      throw CodecRefusal.BODY_MALFORMED.at(
          body.offset() + e.offset(), "message of type " + type + ": " + e.getMessage());
    }
  }
}
