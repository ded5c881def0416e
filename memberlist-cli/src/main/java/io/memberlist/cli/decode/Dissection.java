package io.memberlist.cli.decode;

import io.memberlist.Keyring;
import io.memberlist.cli.decode.Inspection.Part;
import io.memberlist.cli.decode.Inspection.Problem;
import io.memberlist.internal.codec.Buf;
import io.memberlist.internal.codec.CompoundLayer;
import io.memberlist.internal.codec.CompressionLayer;
import io.memberlist.internal.codec.CrcLayer;
import io.memberlist.internal.codec.CryptoLayer;
import io.memberlist.internal.codec.InboundFrame;
import io.memberlist.internal.codec.LabelLayer;
import io.memberlist.internal.codec.PacketDecoder;
import io.memberlist.internal.codec.StreamFrame;
import io.memberlist.internal.wire.BodySchema;
import io.memberlist.internal.wire.CodecRefusal;
import io.memberlist.internal.wire.CompressBody;
import io.memberlist.internal.wire.MalformedMessageException;
import io.memberlist.internal.wire.MessageReader;
import io.memberlist.internal.wire.MessageType;
import io.memberlist.internal.wire.PushNodeState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * Decodes one packet, or one direction of a stream, into its layers and messages. It records the
 * first reason why a node would reject the input, and continues where possible. Malformed input
 * never causes an exception.
 */
final class Dissection {

  private static final int LABEL_HEADER = 2;
  private static final int LONGEST_WHOLE = 2048;

  /** Message type names, indexed by type byte. */
  private static final String[] TYPES =
      "ping indirectPing ack suspect alive dead pushPull compound user compress encrypt nack crc err"
          .split(" ", -1);

  private final Keyring keyring;
  private final byte[] ownLabel;
  private final boolean stream;
  private final List<Part> parts = new ArrayList<>();
  private final CompressionLayer compression = new CompressionLayer();
  private final MessageReader reader = new MessageReader();
  private @Nullable Problem problem;
  private byte[] effectiveLabel;
  private int depth;
  private int wrappers;

  private Dissection(String label, Keyring keyring, boolean stream) {
    this.keyring = keyring;
    this.stream = stream;
    ownLabel = LabelLayer.bytes(label);
    effectiveLabel = ownLabel;
  }

  /**
   * Decodes a UDP packet.
   *
   * @param label the expected cluster label, or empty; a mismatch is reported, but decoding
   *     continues
   * @param keyring empty for no encryption
   */
  static Inspection ofPacket(String label, Keyring keyring, byte[] packet) {
    var run = new Dissection(label, keyring, false);
    Buf rest = run.label(Buf.of(packet));
    if (rest != null) {
      Buf plain = keyring.size() == 0 ? rest : run.decrypted(rest, rest, run.effectiveLabel);
      // If no key decrypts the packet, try it as plaintext, since it often is unencrypted.
      run.message(run.crc(plain == null ? rest : plain));
    }
    return new Inspection(run.parts, run.problem);
  }

  /** Decodes the bytes that a TCP client sent, including any label header. */
  static Inspection ofDialled(String label, Keyring keyring, byte[] bytes) {
    var run = new Dissection(label, keyring, true);
    Buf rest = run.label(Buf.of(bytes));
    if (rest != null) {
      run.frame(rest);
    }
    return new Inspection(run.parts, run.problem);
  }

  /** Decodes the bytes that a TCP server sent, which never have a label header. */
  static Inspection ofAnswer(String label, Keyring keyring, byte[] bytes) {
    var run = new Dissection(label, keyring, true);
    run.frame(Buf.of(bytes));
    return new Inspection(run.parts, run.problem);
  }

  /** Records the problem, unless an earlier one has been recorded. */
  private void problem(CodecRefusal refusal, long at, @Nullable String text) {
    if (problem == null) {
      problem = new Problem(refusal, at, String.valueOf(text));
    }
  }

  private void problem(MalformedMessageException e) {
    problem(e.refusal(), e.offset(), e.getMessage());
  }

  /**
   * Adds a layer that encloses the following parts, and returns its fields for the caller to fill.
   */
  private Map<String, @Nullable Object> layer(String name, Buf bytes) {
    var content = new LinkedHashMap<String, @Nullable Object>();
    content.put("layer", name);
    parts.add(new Part(depth++, bytes.offset(), bytes.length(), true, content));
    return content;
  }

  private Map<String, @Nullable Object> messagePart(Buf bytes) {
    var content = new LinkedHashMap<String, @Nullable Object>();
    content.put("type", TYPES[bytes.u8(0)]);
    parts.add(new Part(depth, bytes.offset(), bytes.length(), false, content));
    return content;
  }

  /** Returns the bytes as hex, or only their length and checksum if they are long. */
  private static String shown(Buf bytes) {
    if (bytes.length() <= LONGEST_WHOLE) {
      return hex(bytes);
    }
    var crc = new CRC32();
    crc.update(bytes.array(), bytes.offset(), bytes.length());
    var digits = HexFormat.of().toHexDigits((int) crc.getValue());
    return "(" + bytes.length() + " bytes, crc32 " + digits + ")";
  }

  private static String hex(Buf bytes) {
    return HexFormat.of().formatHex(bytes.toArray());
  }

  /**
   * Returns the bytes after the label header, or null if the header is truncated. A missing or
   * wrong label is recorded, but decoding continues.
   */
  private @Nullable Buf label(Buf input) {
    if (input.isEmpty() || input.u8(0) != MessageType.LABEL) {
      checkLabel(null);
      return input;
    }
    int size = input.length() < LABEL_HEADER ? input.length() : input.u8(1);
    if (input.length() < LABEL_HEADER + size) {
      problem(CodecRefusal.LABEL_HEADER_MALFORMED, input.offset(), "the label header is truncated");
      return null;
    }
    byte[] label = input.slice(LABEL_HEADER, size).toArray();
    var content = layer("label", input.slice(0, LABEL_HEADER + size));
    content.put("label", new String(label, StandardCharsets.UTF_8));
    content.put("bytes", LABEL_HEADER + size);
    if (size == 0) {
      problem(
          CodecRefusal.LABEL_HEADER_MALFORMED, input.offset() + 1L, "the label header is empty");
    } else {
      checkLabel(label);
      effectiveLabel = label;
    }
    return input.skip(LABEL_HEADER + size);
  }

  private void checkLabel(byte @Nullable [] label) {
    try {
      LabelLayer.check(label, ownLabel, false);
    } catch (MalformedMessageException e) {
      problem(e);
    }
  }

  /** Returns the plaintext, or null if decryption fails. */
  private @Nullable Buf decrypted(Buf whole, Buf sealed, byte[] associated) {
    CryptoLayer.Decrypted opened;
    try {
      opened = new CryptoLayer().open(keyring.snapshot(), sealed, associated);
    } catch (MalformedMessageException e) {
      problem(e);
      return null;
    }
    var content = layer("encrypt", whole);
    content.put("version", sealed.u8(0));
    content.put("nonce", hex(sealed.slice(1, CryptoLayer.NONCE_LENGTH)));
    content.put("key", opened.keyIndex());
    content.put("ad", hex(Buf.of(associated)));
    if (stream) {
      content.put("frameLength", sealed.length());
    }
    content.put("plain", shown(opened.plain()));
    return opened.plain();
  }

  private Buf crc(Buf packet) {
    if (!CrcLayer.isPresent(packet)) {
      return packet;
    }
    var content = layer("crc", packet);
    content.put("crc", hex(packet.slice(1, CrcLayer.HEADER_LENGTH - 1)));
    content.put("ok", true);
    try {
      return CrcLayer.decode(packet);
    } catch (MalformedMessageException e) {
      content.put("ok", false);
      problem(e);
      return packet.skip(CrcLayer.HEADER_LENGTH);
    }
  }

  /** Decodes a stream message, decrypting it if necessary. */
  private void frame(Buf bytes) {
    boolean encrypted = keyring.size() > 0;
    if (bytes.isEmpty()) {
      problem(CodecRefusal.END_OF_STREAM, bytes.offset(), "the stream ended before a message");
    } else if (bytes.u8(0) != MessageType.ENCRYPT) {
      if (encrypted) {
        problem(
            CodecRefusal.PLAINTEXT_BUT_KEY,
            bytes.offset(),
            "keys are given but the message is not encrypted");
      }
      message(bytes);
    } else if (encrypted) {
      sealed(bytes);
    } else {
      problem(
          CodecRefusal.ENCRYPTED_BUT_NO_KEY,
          bytes.offset(),
          "the message is encrypted but no key is given");
    }
  }

  private void sealed(Buf frame) {
    long length =
        frame.length() < StreamFrame.HEADER_LENGTH ? -1 : Integer.toUnsignedLong(frame.u32(1));
    if (length > StreamFrame.MAX_CIPHERTEXT_LENGTH) {
      problem(
          CodecRefusal.FRAME_TOO_LARGE,
          frame.offset() + 1L,
          length + " bytes, the limit is " + StreamFrame.MAX_CIPHERTEXT_LENGTH);
      return;
    }
    if (length < 0 || length > frame.length() - StreamFrame.HEADER_LENGTH) {
      problem(
          CodecRefusal.END_OF_STREAM,
          frame.offset() + frame.length(),
          "the stream ended inside a frame");
      return;
    }
    Buf whole = frame.slice(0, StreamFrame.HEADER_LENGTH + (int) length);
    Buf sealed = whole.skip(StreamFrame.HEADER_LENGTH);
    Buf plain = decrypted(whole, sealed, StreamFrame.associatedData((int) length, effectiveLabel));
    if (plain != null && plain.isEmpty()) {
      problem(CodecRefusal.PLAINTEXT_EMPTY, sealed.offset(), "the decrypted message is empty");
    } else if (plain != null) {
      message(plain);
    }
  }

  private void message(Buf message) {
    if (message.isEmpty()) {
      problem(
          stream ? CodecRefusal.STREAM_REFUSED : CodecRefusal.EMPTY_MESSAGE,
          message.offset(),
          stream ? "the decompressed message is empty" : "missing type byte");
      return;
    }
    int type = message.u8(0);
    if (type == MessageType.COMPRESS || type == MessageType.COMPOUND && !stream) {
      wrapper(message, type);
    } else if (type == MessageType.PUSH_PULL && stream) {
      pushPull(message);
    } else if (type == MessageType.USER) {
      user(message);
    } else {
      record(message, type);
    }
  }

  /**
   * Unwraps a compound or compressed message. On streams, nodes reject nested wrappers; those are
   * reported but still decoded.
   */
  private void wrapper(Buf message, int type) {
    if (stream && wrappers > 0) {
      problem(
          CodecRefusal.UNSUPPORTED_TYPE, message.offset(), "a compression wrapper inside another");
    }
    if (wrappers == PacketDecoder.MAX_LAYERS) {
      problem(
          CodecRefusal.NESTED_TOO_DEEPLY, message.offset(), "more than " + wrappers + " layers");
      return;
    }
    int before = depth;
    wrappers++;
    if (type == MessageType.COMPOUND) {
      compound(message);
    } else {
      compressed(message);
    }
    wrappers--;
    depth = before;
  }

  private void compound(Buf message) {
    CompoundLayer.Parts compound;
    try {
      compound = CompoundLayer.decode(message.skip(1));
    } catch (MalformedMessageException e) {
      problem(e);
      return;
    }
    int announced = message.u8(1);
    var lengths = new ArrayList<Integer>();
    for (int i = 0; i < announced; i++) {
      lengths.add(message.u16(CompoundLayer.HEADER_LENGTH + CompoundLayer.PART_OVERHEAD * i));
    }
    var content = layer("compound", message);
    content.put("parts", announced);
    content.put("lengths", lengths);
    compound.parts().forEach(this::message);
    if (compound.missing() > 0) {
      problem(
          CodecRefusal.COMPOUND_TRUNCATED,
          message.offset() + message.length(),
          compound.missing() + " parts are missing");
    }
  }

  /** Decompresses a message. An unknown algorithm is reported, and LZW is tried anyway. */
  private void compressed(Buf message) {
    var failed = stream ? CodecRefusal.STREAM_REFUSED : CodecRefusal.DECOMPRESS_FAILED;
    Buf body = message.skip(1);
    CompressBody wrapper;
    try {
      wrapper =
          new CompressBody(
              reader.read(CompressBody.SCHEMA, body.array(), body.offset(), body.length()));
    } catch (MalformedMessageException e) {
      problem(failed, body.offset() + e.offset(), e.getMessage());
      return;
    }
    byte[] data = wrapper.data();
    var content = layer("compress", message);
    content.put("algo", wrapper.algorithm());
    content.put("compressedLength", data == null ? 0 : data.length);
    if (wrapper.algorithm() != CompressBody.LZW) {
      problem(
          failed, message.offset(), "compression algorithm " + wrapper.algorithm() + " is unknown");
    }
    try {
      Buf plain = compression.decode(new CompressBody(CompressBody.LZW, data));
      content.put("length", plain.length());
      content.put("plain", shown(plain));
      message(plain);
    } catch (MalformedMessageException e) {
      problem(
          e.refusal() == CodecRefusal.DECOMPRESS_FAILED ? failed : e.refusal(),
          message.offset(),
          e.getMessage());
    }
  }

  private void pushPull(Buf message) {
    var tree = new BodyTree(message.skip(1));
    var content = messagePart(message);
    try {
      var header = tree.next(BodySchema.PUSH_PULL_HEADER);
      content.put("header", header);
      var nodes = new ArrayList<Map<String, @Nullable Object>>();
      content.put("nodes", nodes);
      long count = header.get("Nodes") instanceof Long number ? number : 0;
      for (long i = 0; i < count && count <= InboundFrame.MAX_NODES; i++) {
        nodes.add(tree.next(PushNodeState.SCHEMA));
      }
      content.put("userState", shown(tree.rest()));
    } catch (MalformedMessageException e) {
      problem(CodecRefusal.PUSH_PULL_MALFORMED, message.offset() + 1 + e.offset(), e.getMessage());
    }
    validate(message);
  }

  private void user(Buf message) {
    var content = messagePart(message);
    Buf payload = message.skip(1);
    if (!stream) {
      content.put("payload", shown(payload));
      content.put("payloadLength", payload.length());
      return;
    }
    var tree = new BodyTree(payload);
    try {
      content.put("header", tree.next(BodySchema.USER_HEADER));
      content.put("payload", shown(tree.rest()));
    } catch (MalformedMessageException e) {
      problem(CodecRefusal.USER_MESSAGE_MALFORMED, payload.offset() + e.offset(), e.getMessage());
    }
    validate(message);
  }

  /**
   * Decodes a message whose body is a single msgpack record. Records a problem if its type is not
   * supported here.
   */
  private void record(Buf message, int type) {
    boolean supported =
        stream
            ? type == MessageType.PING || type == MessageType.ACK || type == MessageType.ERROR
            : MessageReader.isMessage(type);
    if (!supported) {
      problem(
          CodecRefusal.UNSUPPORTED_TYPE,
          message.offset(),
          "message type " + type + " is not supported " + (stream ? "on a stream" : "in a packet"));
    }
    BodySchema body = type == MessageType.ERROR ? BodySchema.ERROR : BodySchema.of(type);
    if (body == null) {
      return;
    }
    try {
      var tree = new BodyTree(message.skip(1));
      var fields = tree.next(body);
      var content = messagePart(message);
      content.put("fields", fields);
      if (fields.get("Error") instanceof Map<?, ?> error
          && error.get("hex") instanceof String hex) {
        fields.put("Error", errorText(HexFormat.of().parseHex(hex)));
      }
      if (type == MessageType.PING || type == MessageType.ACK) {
        explainFrame(fields, message.offset());
      }
      if (!tree.rest().isEmpty()) {
        content.put("trailingBytes", tree.rest().length());
      }
    } catch (MalformedMessageException e) {
      problem(CodecRefusal.BODY_MALFORMED, message.offset() + 1 + e.offset(), e.getMessage());
    }
    if (supported) {
      validate(message);
    }
  }

  private void explainFrame(Map<String, @Nullable Object> fields, int offset) {
    if (fields.get("Chan") instanceof Map<?, ?> bytes
        && bytes.get("hex") instanceof String hex
        && !hex.isEmpty()) {
      try {
        fields.put("Chan", FrameTree.of(HexFormat.of().parseHex(hex)));
      } catch (IllegalArgumentException e) {
        problem(CodecRefusal.BODY_MALFORMED, offset, "channel frame: " + e.getMessage());
      }
    }
  }

  /**
   * Returns an error message's text and length. The length allows a comparison with the core's test
   * vectors, which omit the text because its wording may vary.
   */
  private static Map<String, Object> errorText(byte[] text) {
    var shown = new LinkedHashMap<String, Object>();
    shown.put("textLength", text.length);
    shown.put("text", new String(text, StandardCharsets.UTF_8));
    return shown;
  }

  /** Parses the message as a node would, and records any rejection. */
  private void validate(Buf message) {
    Buf body = message.skip(1);
    int type = message.u8(0);
    try {
      if (!stream) {
        reader.read(type, body.array(), body.offset(), body.length());
        return;
      }
      var frame = InboundFrame.of(message);
      switch (type) {
        case MessageType.PUSH_PULL -> frame.readPushPull();
        case MessageType.USER -> frame.readUser();
        case MessageType.PING -> frame.readPing();
        case MessageType.ACK -> frame.readAck();
        default -> frame.readError();
      }
    } catch (MalformedMessageException e) {
      var refusal = stream ? e.refusal() : CodecRefusal.BODY_MALFORMED;
      problem(refusal, body.offset() + Math.max(0, e.offset()), e.getMessage());
    } catch (IOException e) {
      throw new IllegalStateException("unexpected I/O error on a byte array", e);
    }
  }
}
