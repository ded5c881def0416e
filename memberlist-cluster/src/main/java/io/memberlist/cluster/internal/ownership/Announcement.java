package io.memberlist.cluster.internal.ownership;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/** What a node says of itself. A later version may append fields, which this one ignores. */
record Announcement(
    String application, boolean ready, List<ShardSet> shards, ShardAssignment roster) {

  /** The first byte of an announcement that asks for the receiver's in return. */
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
