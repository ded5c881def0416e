package io.memberlist.spring.internal.spi;

import org.jspecify.annotations.Nullable;

/** A mapper of Jackson 2 or 3. */
public interface JsonMapping {

  /**
   * Returns the value as JSON.
   *
   * @throws RuntimeException if the mapper cannot write it
   */
  byte[] write(Object value);

  /**
   * Returns how many nodes of the value this mapper writes as {@link NodeJson}.
   *
   * @throws RuntimeException if the mapper cannot write the value
   */
  int countNodes(Object value);

  /**
   * Reads a value, which is null if the JSON is {@code null}.
   *
   * @param allFields whether to refuse a field that the type lacks
   * @throws IllegalArgumentException if it is no such value; the message never quotes the content
   */
  <T> @Nullable T read(byte[] json, Class<T> type, boolean allFields);
}
