package io.memberlist.cluster.request;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.function.Function;

/**
 * Converts requests or answers of one type to bytes and back.
 *
 * @param writer returns the bytes of a value
 * @param reader returns the value of bytes, or throws if they are not one
 */
public record Codec<T>(Function<? super T, byte[]> writer, Function<byte[], ? extends T> reader) {

  /** Passes bytes on as they are. */
  public static final Codec<byte[]> BYTES = new Codec<>(bytes -> bytes, bytes -> bytes);

  /** Writes text as UTF-8. */
  public static final Codec<String> TEXT =
      new Codec<>(text -> text.getBytes(UTF_8), bytes -> new String(bytes, UTF_8));
}
