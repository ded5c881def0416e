package io.memberlist.cluster.internal.ownership;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The state that an instance sends to its peers: its application, whether it is ready to own keys,
 * its shard sets, and the instances among which it divides shards (the roster). Trailing bytes are
 * ignored, so that a later version can append fields.
 */
record Announcement(
    String application, boolean ready, List<ShardSet> shards, ShardAssignment roster) {

  /** The type byte of an announcement that asks the receiver to reply with its own announcement. */
  static final byte ASK = 1;

  static final byte TELL = 2;

  byte[] encode(byte type) {
    var bytes = new ByteArrayOutputStream();
    try (var out = new DataOutputStream(bytes)) {
      out.writeByte(type);
      out.writeUTF(application);
      out.writeBoolean(ready);
      out.writeByte(shards.size());
      for (var set : shards) {
        out.writeUTF(set.name());
        out.writeInt(set.count());
      }
      roster.write(out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  static Announcement decode(byte[] message) throws IOException {
    var in = new DataInputStream(new ByteArrayInputStream(message, 1, message.length - 1));
    try {
      var application = OwnershipSettings.applicationName(in.readUTF());
      boolean ready = in.readBoolean();
      var shards = new ArrayList<ShardSet>();
      for (int left = in.readUnsignedByte(); left > 0; left--) {
        shards.add(new ShardSet(in.readUTF(), in.readInt()));
      }
      return new Announcement(application, ready, shards, ShardAssignment.read(in));
    } catch (IllegalArgumentException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  Announcement withoutRoster() {
    return new Announcement(application, ready, shards, ShardAssignment.EMPTY);
  }
}
