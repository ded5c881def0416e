package io.memberlist.internal.wire;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The fields of one kind of body, in the order of the reference's declaration, which is what a body
 * written as an array goes by. A field's position here is its position in {@link FieldValues}.
 */
public final class BodySchema {

  /** What is in front of the records of a push/pull. */
  public static final BodySchema PUSH_PULL_HEADER =
      of("int Nodes", "int UserStateLen", "bool Join");

  /** What is in front of a user message on a stream. */
  public static final BodySchema USER_HEADER = of("int UserMsgLen");

  /** Bytes, not text: it is only shown to people, so bytes that are not UTF-8 do no harm. */
  public static final BodySchema ERROR = of("bytes Error");

  /** What a field holds; decides what is accepted for it and how it is written. */
  enum Kind {
    U8(0xffL),
    U16(0xffffL),
    U32(0xffffffffL),
    INT(0),
    BOOL(0),
    TEXT(0),
    BYTES(0);

    /** Largest value of an unsigned kind. */
    final long max;

    Kind(long max) {
      this.max = max;
    }
  }

  private final byte[][] names;
  private final Kind[] kinds;
  private final boolean[] omitEmpty;
  private final int[] writeOrder;

  private BodySchema(String... declarations) {
    int size = declarations.length;
    names = new byte[size][];
    kinds = new Kind[size];
    omitEmpty = new boolean[size];
    writeOrder = new int[size];
    for (int i = 0; i < size; i++) {
      var parts = declarations[i].split(" ", -1);
      omitEmpty[i] = parts[0].endsWith("?");
      kinds[i] = Kind.valueOf(parts[0].replace("?", "").toUpperCase(Locale.ROOT));
      names[i] = parts[1].getBytes(StandardCharsets.US_ASCII);
      int at = i; // sorted by insertion, since every node does this before its first packet
      while (at > 0 && Arrays.compareUnsigned(names[writeOrder[at - 1]], names[i]) > 0) {
        writeOrder[at] = writeOrder[--at];
      }
      writeOrder[at] = i;
    }
  }

  /**
   * A body with these fields.
   *
   * @param declarations a kind and a name each, as in {@code u32 SeqNo}; a question mark behind the
   *     kind means that the field is left out if it is 0, empty or nil
   */
  static BodySchema of(String... declarations) {
    return new BodySchema(declarations);
  }

  /** That of a packet message which is a single record; null for any other type. */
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

  /** The names of the fields. */
  public List<String> names() {
    var texts = new ArrayList<String>();
    for (byte[] name : names) {
      texts.add(new String(name, StandardCharsets.US_ASCII));
    }
    return texts;
  }

  byte[] name(int field) {
    return names[field];
  }

  /** Kind of the field; null for one that this body has not. */
  @Nullable Kind kind(int field) {
    return field < 0 || field >= kinds.length ? null : kinds[field];
  }

  /**
   * The field whose name is exactly these bytes, -1 if there is none.
   *
   * @param position where in the body it is; peers write the fields in the order that we do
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

  /** Writes the fields ascending by name, as peers do. */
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
