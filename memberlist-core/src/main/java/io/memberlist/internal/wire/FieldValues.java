package io.memberlist.internal.wire;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The field values of one message body, indexed as in its {@link BodySchema}. An instance is reused
 * for many bodies. A field that is not set reads as 0, false, empty or nil.
 */
public final class FieldValues {

  private static final int MAX_FIELDS = 8;
  private static final byte[] EMPTY = {};

  private final long[] numbers = new long[MAX_FIELDS];
  private final byte[] @Nullable [] blobs = new byte[MAX_FIELDS][];

  FieldValues clear() {
    Arrays.fill(numbers, 0);
    Arrays.fill(blobs, null);
    return this;
  }

  FieldValues set(int field, long number) {
    numbers[field] = number;
    return this;
  }

  FieldValues setU32(int field, int number) {
    return set(field, Integer.toUnsignedLong(number));
  }

  FieldValues set(int field, byte @Nullable [] bytes) {
    blobs[field] = bytes;
    return this;
  }

  FieldValues set(int field, String text) {
    return set(field, text.getBytes(StandardCharsets.UTF_8));
  }

  /** Sets an empty array as nil, which is how Go's memberlist writes a missing value. */
  FieldValues setOrNil(int field, byte[] bytes) {
    return set(field, bytes.length == 0 ? null : bytes);
  }

  /** Sets the address bytes in this field and the port in the next. */
  FieldValues set(int field, @Nullable NodeAddress address) {
    return address == null ? this : setOrNil(field, address.ip()).set(field + 1, address.port());
  }

  public long number(int field) {
    return numbers[field];
  }

  int u32(int field) {
    return (int) numbers[field];
  }

  public boolean flag(int field) {
    return numbers[field] != 0;
  }

  byte @Nullable [] bytes(int field) {
    return blobs[field];
  }

  /** Returns null for an empty array too. */
  byte @Nullable [] bytesOrNull(int field) {
    return bytesOrEmpty(field).length == 0 ? null : blobs[field];
  }

  public byte[] bytesOrEmpty(int field) {
    byte[] bytes = blobs[field];
    return bytes == null ? EMPTY : bytes;
  }

  boolean isEmpty(int field) {
    return numbers[field] == 0 && bytesOrEmpty(field).length == 0;
  }

  NodeAddress address(int field) {
    return new NodeAddress(bytesOrEmpty(field), (int) numbers[field + 1]);
  }

  /** Returns null if the address bytes are missing, because a port alone cannot be replied to. */
  @Nullable NodeAddress addressOrNull(int field) {
    return bytesOrEmpty(field).length == 0 ? null : address(field);
  }

  /**
   * Returns a name. Invalid UTF-8 is refused, because replacing bytes would change the name.
   *
   * @throws MalformedMessageException if the bytes are not UTF-8
   */
  String text(int field) {
    return Utf8.decode(bytesOrEmpty(field));
  }
}
