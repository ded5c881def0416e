package io.memberlist.cluster.internal.runnow;

import io.memberlist.cluster.RunNowException.Reason;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;

/**
 * A request for an on-demand run, or an answer to it. Unknown types and trailing bytes are ignored,
 * so that later versions can extend the format.
 *
 * @param id a random number, chosen by the caller, that matches answers to the request
 * @param text the job's name in {@code REQUEST}, the class of the exception or empty in {@code
 *     ENDED}, and the name of a {@link Reason} in {@code REFUSED}
 * @param started in {@code ENDED}, when the run began, in milliseconds since 1970
 * @param durationNanos in {@code ENDED}, how long the run took; in {@code REQUEST}, the age of a
 *     direct call, or 0 if the request needs a run of its own
 */
record RunMessage(byte type, long id, String text, long started, long durationNanos) {

  static final byte REQUEST = 1;
  static final byte RUNNING = 2;
  static final byte ENDED = 3;
  static final byte REFUSED = 4;

  RunMessage(byte type, long id, String text) {
    this(type, id, text, 0, 0);
  }

  byte[] encode() {
    var bytes = new ByteArrayOutputStream();
    try (var out = new DataOutputStream(bytes)) {
      out.writeByte(type);
      out.writeLong(id);
      out.writeUTF(text);
      out.writeLong(started);
      out.writeLong(durationNanos);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  /** Returns the message, or empty if it is malformed. */
  static Optional<RunMessage> decode(byte[] bytes) {
    var in = new DataInputStream(new ByteArrayInputStream(bytes));
    try {
      return Optional.of(
          new RunMessage(in.readByte(), in.readLong(), in.readUTF(), in.readLong(), in.readLong()));
    } catch (IOException _) {
      return Optional.empty();
    }
  }
}
