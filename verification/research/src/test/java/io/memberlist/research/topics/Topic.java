package io.memberlist.research.topics;

import java.nio.ByteBuffer;

/** A cluster in this process, whose first member publishes numbered messages to the others. */
@FunctionalInterface
interface Topic {

  int MESSAGE_BYTES = 100;

  int LARGE_BYTES = 50_000;

  void publish(long number) throws Exception;

  default void publishLarge(long number) {
    throw new UnsupportedOperationException("only events can be large");
  }

  static byte[] message(long number) {
    return ByteBuffer.allocate(MESSAGE_BYTES).putLong(number).array();
  }

  static long number(byte[] message) {
    return ByteBuffer.wrap(message).getLong();
  }
}
