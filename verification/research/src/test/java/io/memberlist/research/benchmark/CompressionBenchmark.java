package io.memberlist.research.benchmark;

import io.memberlist.internal.wire.Message;
import java.util.Arrays;
import java.util.List;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** A packet full of gossip with LZW, as the protocol wants it, beside the JDK's fastest deflate. */
@State(Scope.Thread)
public class CompressionBenchmark extends NanosPerCall {

  private final byte[] content = Announcements.packetful();
  private final List<byte[]> messages = PacketCodec.message(content);
  private final PacketCodec codec = new PacketCodec(null, true);
  private final byte[] packet = codec.packet(messages);

  private final byte[] target = new byte[2 * content.length];
  private final Deflater deflater = new Deflater(Deflater.BEST_SPEED);
  private final Inflater inflater = new Inflater();
  private final int deflatedLength = deflate();
  private final byte[] deflated = Arrays.copyOf(target, deflatedLength);

  /** Ours. */
  @Benchmark
  public int compress() {
    return codec.encode(messages);
  }

  /** Deflate. */
  @Benchmark
  public int compressBaseline() {
    return deflate();
  }

  private int deflate() {
    deflater.reset();
    deflater.setInput(content);
    deflater.finish();
    return deflater.deflate(target);
  }

  /** Ours. */
  @Benchmark
  public Message decompress() {
    return codec.decode(packet, packet.length);
  }

  /** Inflate. */
  @Benchmark
  public int decompressBaseline() throws DataFormatException {
    inflater.reset();
    inflater.setInput(deflated);
    return inflater.inflate(target);
  }
}
