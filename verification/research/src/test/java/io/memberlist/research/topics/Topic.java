package io.memberlist.research.topics;

import java.nio.ByteBuffer;

/** A cluster in this process, whose first member publishes numbered messages to the others. */
@FunctionalInterface
interface Topic {

  int MESSAGE_BYTES = 100;

  int LARGE_BYTES = 50_000;

  /** Sends bytes to the other members. */
  interface Sender {
    void send(byte[] bytes) throws Exception;
  }

  /** Takes a message where it lies, so that no contender has to copy it. */
  interface Receiver {
    void receive(byte[] bytes, int offset, int length);
  }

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
