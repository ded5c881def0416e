package io.memberlist.cluster.internal.keys;

import io.memberlist.cluster.request.RequestType;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The request that is sent to all members in one round of a key rotation or removal.
 *
 * @param tickets for each member addressed, the token that it issued in the first round ({@code
 *     CLAIM}); 0 in that round itself. A member refuses later rounds without its newest token,
 *     which shuts out the requests of an earlier rotation or removal.
 * @param fingerprint identifies the key to rotate to or to remove
 * @param key the new key in an {@code INSTALL} step, otherwise empty
 */
@SuppressWarnings("ArrayRecordComponent") // Steps are never compared.
public record Step(Kind kind, Map<String, Long> tickets, String fingerprint, byte[] key) {

  public static final RequestType<Step, Report> TYPE =
      new RequestType<>(
          "step", Wire.codec(Step::write, Step::read), Wire.codec(Report::write, Report::read));

  /**
   * What a member does in one step of a key rotation or removal. The constants are sent by name, so
   * they must not be renamed.
   */
  enum Kind {
    CLAIM,
    INSTALL,
    USE,
    /**
     * Waits until packets encrypted with the member's previous primary key have had time to arrive.
     */
    DRAIN,
    REMOVE,
    /**
     * Reverts a change of the primary key ({@code USE}) or the removal of a key ({@code REMOVE})
     * that not all members have confirmed.
     */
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
