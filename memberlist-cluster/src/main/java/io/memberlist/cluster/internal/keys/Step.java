package io.memberlist.cluster.internal.keys;

import io.memberlist.cluster.request.RequestType;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * What a call asks of all members in one round.
 *
 * @param tickets the ticket of each member that the call covers; 0 in a claim
 * @param fingerprint names the key that the call is about
 * @param key empty unless the step installs it
 */
@SuppressWarnings("ArrayRecordComponent") // Steps are never compared.
public record Step(Kind kind, Map<String, Long> tickets, String fingerprint, byte[] key) {

  public static final RequestType<Step, Report> TYPE =
      new RequestType<>(
          "step", Wire.codec(Step::write, Step::read), Wire.codec(Report::write, Report::read));

  /** The names travel. */
  enum Kind {
    CLAIM,
    INSTALL,
    USE,
    /** Answers once the packets under the member's previous primary key have had time to arrive. */
    DRAIN,
    REMOVE,
    /** Takes back a use or a removal that not all members have confirmed. */
    UNDO
  }

  private void write(DataOutputStream out) throws IOException {
    out.writeUTF(kind.name());
    Wire.writeTexts(tickets.keySet(), out);
    for (long ticket : tickets.values()) {
      out.writeLong(ticket);
    }
    out.writeUTF(fingerprint);
    out.writeByte(key.length);
    out.write(key);
  }

  private static Step read(DataInputStream in) throws IOException {
    var kind = Kind.valueOf(in.readUTF());
    var tickets = new LinkedHashMap<String, Long>();
    for (var member : Wire.readTexts(in)) {
      tickets.put(member, in.readLong());
    }
    var fingerprint = in.readUTF();
    var key = new byte[in.readUnsignedByte()];
    in.readFully(key);
    return new Step(kind, tickets, fingerprint, key);
  }
}
