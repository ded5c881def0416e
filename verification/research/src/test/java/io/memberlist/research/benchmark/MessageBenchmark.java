package io.memberlist.research.benchmark;

import io.memberlist.internal.wire.Alive;
import io.memberlist.internal.wire.Message;
import io.memberlist.internal.wire.MessageReader;
import io.memberlist.internal.wire.MessageWriter;
import io.memberlist.internal.wire.NodeAddress;
import java.io.IOException;
import org.msgpack.core.MessageBufferPacker;
import org.msgpack.core.MessagePack;
import org.msgpack.core.MessageUnpacker;
import org.msgpack.core.buffer.ArrayBufferInput;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** One announcement to bytes and back, beside msgpack-core's own packer and unpacker. */
@State(Scope.Thread)
public class MessageBenchmark extends NanosPerCall {

  private static final int RUMOURS = 4096;

  private final MessageWriter writer = new MessageWriter();
  private final MessageReader reader = new MessageReader();
  private final MessageBufferPacker packer = MessagePack.newDefaultBufferPacker();
  private final ArrayBufferInput input = new ArrayBufferInput(new byte[0]);
  private final MessageUnpacker unpacker = MessagePack.newDefaultUnpacker(input);
  private final Alive[] alives = new Alive[RUMOURS];
  private final byte[][] encoded = new byte[RUMOURS][];
  private int next;

  /** Prepares the rumours. */
  public MessageBenchmark() {
    for (int i = 0; i < RUMOURS; i++) {
      alives[i] = Announcements.of(Announcements.member(i), i);
      encoded[i] = writer.encode(alives[i]);
    }
  }

  private int next() {
    next = (next + 1) % RUMOURS;
    return next;
  }

  /** Ours. */
  @Benchmark
  public byte[] write() {
    return writer.encode(alives[next()]);
  }

  /** With the library's packer. */
  @Benchmark
  public byte[] writeBaseline() throws IOException {
    var alive = alives[next()];
    packer.clear();
    packer.packMapHeader(6);
    packer.packString("Incarnation").packLong(Integer.toUnsignedLong(alive.incarnation()));
    packer.packString("Node").packString(alive.node());
    packer.packString("Addr").packRawStringHeader(4).addPayload(alive.address().ip());
    packer.packString("Port").packInt(alive.address().port());
    packer.packString("Meta").packNil();
    packer.packString("Vsn").packRawStringHeader(6).addPayload(alive.versions());
    return packer.toByteArray();
  }

  /** Ours. */
  @Benchmark
  public Message read() {
    byte[] bytes = encoded[next()];
    return reader.read(bytes[0], bytes, 1, bytes.length - 1);
  }

  /** With the library's unpacker. */
  @Benchmark
  public Message readBaseline() throws IOException {
    return unpacked(encoded[next()]);
  }

  private Alive unpacked(byte[] bytes) throws IOException {
    input.reset(bytes, 1, bytes.length - 1);
    unpacker.reset(input);
    int incarnation = 0;
    var node = "";
    byte[] ip = {};
    int port = 0;
    byte[] versions = {};
    for (int fields = unpacker.unpackMapHeader(); fields > 0; fields--) {
      switch (unpacker.unpackString()) {
        case "Incarnation" -> incarnation = (int) unpacker.unpackLong();
        case "Node" -> node = unpacker.unpackString();
        case "Addr" -> ip = unpacker.readPayload(unpacker.unpackRawStringHeader());
        case "Port" -> port = unpacker.unpackInt();
        case "Vsn" -> versions = unpacker.readPayload(unpacker.unpackRawStringHeader());
        default -> unpacker.skipValue();
      }
    }
    return new Alive(incarnation, node, new NodeAddress(ip, port), null, versions);
  }
}
