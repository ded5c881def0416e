package io.memberlist.internal.wire;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The msgpack fields of one message type.
 *
 * <p>Fields are listed in the order in which Go's memberlist declares them, because a peer may
 * encode a body as an array in that order. A field's index here is also its index in {@link
 * FieldValues}. Bodies are written as maps sorted by field name, which gives the same bytes as Go.
 */
public final class BodySchema {

  /** The header that precedes the records of a push/pull. */
  public static final BodySchema PUSH_PULL_HEADER =
      of("int Nodes", "int UserStateLen", "bool Join");

  /** The header that precedes a user message on a stream. */
  public static final BodySchema USER_HEADER = of("int UserMsgLen");

  /** An error is read as bytes, because it is only displayed and invalid UTF-8 does no harm. */
  public static final BodySchema ERROR = of("bytes Error");

  /** The type of a field, which decides what the reader accepts and how the writer encodes it. */
  enum Kind {
    U8(0xffL),
    U16(0xffffL),
    U32(0xffffffffL),
    INT(0),
    BOOL(0),
    TEXT(0),
    BYTES(0);

    /** The largest value of an unsigned type. */
    final long max;

    Kind(long max) {
      this.max = max;
    }
  }

  /** The one field that Go's memberlist does not have. It is declared last. */
  static final String CHANNEL_FIELD = "bytes? Chan";

  private final int goFields;
  private final byte[][] names;
  private final Kind[] kinds;
  private final boolean[] omitEmpty;
  private final int[] writeOrder;

  private BodySchema(String... declarations) {
    int size = declarations.length;
    goFields = declarations[size - 1].equals(CHANNEL_FIELD) ? size - 1 : size;
    names = new byte[size][];
    kinds = new Kind[size];
    omitEmpty = new boolean[size];
    writeOrder = new int[size];
    for (int i = 0; i < size; i++) {
      var parts = declarations[i].split(" ", -1);
      omitEmpty[i] = parts[0].endsWith("?");
      kinds[i] = Kind.valueOf(parts[0].replace("?", "").toUpperCase(Locale.ROOT));
      names[i] = parts[1].getBytes(StandardCharsets.US_ASCII);
      int at = i; // An insertion sort loads no class at startup.
      while (at > 0 && Arrays.compareUnsigned(names[writeOrder[at - 1]], names[i]) > 0) {
        writeOrder[at] = writeOrder[--at];
      }
      writeOrder[at] = i;
    }
  }

  /**
   * Creates a schema.
   *
   * @param declarations a type and a name each, as in {@code u32 SeqNo}; a question mark after the
   *     type omits the field when it is 0, empty or nil, like Go's {@code omitempty}
   */
  static BodySchema of(String... declarations) {
    return new BodySchema(declarations);
  }

  /** Returns the schema of a protocol message in a packet, or null for any other type byte. */
  public static @Nullable BodySchema of(int type) {
    return switch (type) {
      case MessageType.PING -> Ping.SCHEMA;
      case MessageType.INDIRECT_PING -> IndirectPing.SCHEMA;
      case MessageType.ACK -> Ack.SCHEMA;
      case MessageType.NACK -> Nack.SCHEMA;
      case MessageType.SUSPECT -> Suspect.SCHEMA;
      case MessageType.ALIVE -> Alive.SCHEMA;
      case MessageType.DEAD -> Dead.SCHEMA;
      default -> null;
    };
  }

  /** Returns the names of the fields that a body in array form has. */
  public List<String> names() {
    var texts = new ArrayList<String>();
    for (int i = 0; i < goFields; i++) {
      texts.add(new String(names[i], StandardCharsets.US_ASCII));
    }
    return texts;
  }

  byte[] name(int field) {
    return names[field];
  }

  /** Returns the field at a position of a body in array form, or -1 if Go has none there. */
  int fieldAt(int position) {
    return position < goFields ? position : -1;
  }

  /** Returns the type of a field, or null if the index is out of range. */
  @Nullable Kind kind(int field) {
    return field < 0 || field >= kinds.length ? null : kinds[field];
  }

  /**
   * Returns the index of the field with this name, or -1.
   *
   * @param position the entry's position in the received map, which is tried first because peers
   *     write the fields in the same order as this class
   */
  int find(int position, byte[] name) {
    if (position < writeOrder.length && Arrays.equals(names[writeOrder[position]], name)) {
      return writeOrder[position];
    }
    for (int i = 0; i < names.length; i++) {
      if (Arrays.equals(names[i], name)) {
        return i;
      }
    }
    return -1;
  }

  /** Writes the fields sorted by name, as Go's memberlist does. */
  void write(FieldValues values, MsgpackWriter out) {
    int count = 0;
    for (int i = 0; i < names.length; i++) {
      count += omitEmpty[i] && values.isEmpty(i) ? 0 : 1;
    }
    out.mapHeader(count);
    for (int i : writeOrder) {
      if (!omitEmpty[i] || !values.isEmpty(i)) {
        out.bytes(names[i]);
        switch (kinds[i]) {
          case U8, U16, U32 -> out.unsigned(values.number(i));
          case INT -> out.signed(values.number(i));
          case BOOL -> out.flag(values.flag(i));
          case TEXT, BYTES -> out.bytes(values.bytes(i));
        }
      }
    }
  }
}
