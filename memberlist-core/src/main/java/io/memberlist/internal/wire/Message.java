package io.memberlist.internal.wire;

/** A decoded packet message, with one record per type. Messages are immutable and thread-safe. */
public sealed interface Message permits Ping, IndirectPing, Ack, Nack, Suspect, Alive, Dead, User {

  /** Copies the message's fields into {@code values} for encoding. A user message has none. */
  default void fill(FieldValues values) {}
}
