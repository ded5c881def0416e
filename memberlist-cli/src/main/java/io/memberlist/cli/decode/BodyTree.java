package io.memberlist.cli.decode;

import io.memberlist.internal.codec.Buf;
import io.memberlist.internal.wire.BodySchema;
import io.memberlist.internal.wire.CodecRefusal;
import io.memberlist.internal.wire.MalformedMessageException;
import io.memberlist.internal.wire.MsgpackReader;
import io.memberlist.internal.wire.Utf8;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.msgpack.core.MessageFormat;
import org.msgpack.core.MessagePack;
import org.msgpack.core.MessageUnpacker;

/**
 * Decodes msgpack message bodies into generic trees for display. Fields keep their wire names, and
 * values that a node would reject are included.
 *
 * <p>A tree consists of {@code Map<String, Object>}, {@code List}, {@code String}, {@code Long},
 * {@code BigInteger}, {@code Double}, {@code Boolean} and null. Known text fields become strings if
 * they are valid UTF-8; other bytes become a map with the single key {@code hex}.
 */
final class BodyTree {

  /** The fields that are shown as text instead of hex, in any message type. */
  private static final Set<String> TEXTS = Set.of("Node", "SourceNode", "From", "Name");

  private final MsgpackReader checked = new MsgpackReader();
  private final MessageUnpacker in;
  private Buf rest;

  /** Creates a reader for the consecutive bodies at the start of these bytes. */
  BodyTree(Buf bytes) {
    rest = bytes;
    in = MessagePack.newDefaultUnpacker(bytes.array(), bytes.offset(), bytes.length());
  }

  /** Returns the bytes not yet read. */
  Buf rest() {
    return rest;
  }

  /**
   * Reads the next body and returns its fields.
   *
   * @throws MalformedMessageException unless it is a valid msgpack map, array or nil
   */
  Map<String, @Nullable Object> next(BodySchema body) {
    try {
      // Skipping the body first validates its lengths and nesting depth.
      checked.reset(rest.array(), rest.offset(), rest.length()).skip();
      rest = rest.skip((int) checked.position());
      return fields(body.names());
    } catch (IOException e) {
      throw new IllegalStateException("unexpected I/O error on a byte array", e);
    }
  }

  private Map<String, @Nullable Object> fields(List<String> names) throws IOException {
    var fields = new LinkedHashMap<String, @Nullable Object>();
    switch (in.getNextFormat().getValueType()) {
      case NIL -> in.unpackNil();
      case MAP -> {
        for (int entries = in.unpackMapHeader(); entries > 0; entries--) {
          var name = name();
          fields.put(name, value(TEXTS.contains(name)));
        }
      }
      case ARRAY -> {
        int elements = in.unpackArrayHeader();
        for (int i = 0; i < elements; i++) {
          var name = i < names.size() ? names.get(i) : "";
          var value = value(TEXTS.contains(name));
          if (!name.isEmpty()) {
            fields.put(name, value);
          }
        }
      }
      default ->
          throw CodecRefusal.BODY_MALFORMED.at(0, "a record is neither map nor array nor nil");
    }
    return fields;
  }

  private String name() throws IOException {
    var type = in.getNextFormat().getValueType();
    return type.isRawType()
        ? new String(in.readPayload(in.unpackRawStringHeader()), StandardCharsets.UTF_8)
        : String.valueOf(value(false));
  }

  private @Nullable Object value(boolean text) throws IOException {
    var format = in.getNextFormat();
    return switch (format.getValueType()) {
      case NIL -> {
        in.unpackNil();
        yield null;
      }
      case BOOLEAN -> in.unpackBoolean();
      case INTEGER ->
          format == MessageFormat.UINT64 ? in.unpackBigInteger() : (Object) in.unpackLong();
      case FLOAT -> shown(in.unpackDouble());
      case STRING, BINARY -> {
        byte[] bytes = in.readPayload(in.unpackRawStringHeader());
        yield text && Utf8.isValid(bytes)
            ? new String(bytes, StandardCharsets.UTF_8)
            : Map.of("hex", HexFormat.of().formatHex(bytes));
      }
      case EXTENSION -> {
        var header = in.unpackExtensionTypeHeader();
        var hex = HexFormat.of().formatHex(in.readPayload(header.getLength()));
        yield Map.of("extension", (long) header.getType(), "hex", hex);
      }
      case ARRAY -> {
        var elements = new ArrayList<@Nullable Object>();
        for (int left = in.unpackArrayHeader(); left > 0; left--) {
          elements.add(value(false));
        }
        yield elements;
      }
      case MAP -> {
        var entries = new LinkedHashMap<String, @Nullable Object>();
        for (int left = in.unpackMapHeader(); left > 0; left--) {
          entries.put(name(), value(false));
        }
        yield entries;
      }
    };
  }

  /**
   * Converts whole numbers of up to 15 digits to {@code Long}. NaN and infinity become strings,
   * because JSON lacks them.
   */
  private static Object shown(double number) {
    if (Double.isNaN(number) || Double.isInfinite(number)) {
      return Double.toString(number);
    }
    return number == Math.rint(number) && Math.abs(number) < 1e15
        ? (Object) (long) number
        : (Object) number;
  }
}
