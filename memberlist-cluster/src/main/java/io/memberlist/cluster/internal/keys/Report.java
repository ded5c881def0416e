package io.memberlist.cluster.internal.keys;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;

/**
 * A member's answer to one step of a key rotation or removal.
 *
 * @param obstacle why the member has refused the step, or empty if it has applied it
 * @param ticket a random token that the member issues in the first step and requires in the later
 *     steps, so that it can refuse delayed requests of an earlier rotation or removal
 * @param keys the fingerprints of the member's keys, the primary one first
 * @param strangers the live members in its member list to which the step was not sent
 * @param missing the failed members that it expects to return and to which the step was not sent
 * @param outdated whether the member would restart with outdated keys: it does not save its keys,
 *     and its configuration lacks the current primary key or makes a removed key the primary one
 */
public record Report(
    String obstacle,
    long ticket,
    List<String> keys,
    List<String> strangers,
    List<String> missing,
    boolean outdated) {

  static Report refusal(String obstacle) {
    return new Report(obstacle, 0, List.of(), List.of(), List.of(), false);
  }

  void write(DataOutputStream out) throws IOException {
    out.writeUTF(obstacle);
    out.writeLong(ticket);
    Wire.writeTexts(keys, out);
    Wire.writeTexts(strangers, out);
    Wire.writeTexts(missing, out);
    out.writeBoolean(outdated);
  }

  static Report read(DataInputStream in) throws IOException {
    return new Report(
        in.readUTF(),
        in.readLong(),
        Wire.readTexts(in),
        Wire.readTexts(in),
        Wire.readTexts(in),
        in.readBoolean());
  }
}
