package io.memberlist.internal.wire;

/** A packet message, decoded. One record for each type; immutable, safe to pass between threads. */
public sealed interface Message permits Ping, IndirectPing, Ack, Nack, Suspect, Alive, Dead, User {

  /** Sets the fields of the body; a user message has none. */
  default void fill(FieldValues values) {}
}
