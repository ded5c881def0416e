package io.memberlist.spring.cluster;

/**
 * Serializes and deserializes cluster events. The first bean that supports a type writes it, and a
 * receiver reads it with its codec of the same name.
 */
public interface ClusterEventCodec {

  /** Returns the name that identifies this codec to receivers. */
  String name();

  /** Returns whether this codec can write and read the given type. */
  boolean supports(Class<?> type);

  /**
   * Writes an event.
   *
   * @throws RuntimeException if the event cannot be serialized
   */
  byte[] write(Object event);

  /**
   * Reads an event. The bytes come from the network.
   *
   * @throws RuntimeException if the bytes are not a valid event of the given type
   */
  <T> T read(byte[] body, Class<T> type);
}
