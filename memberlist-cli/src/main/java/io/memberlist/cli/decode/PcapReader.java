package io.memberlist.cli.decode;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteOrder;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Reads classic pcap: a 24-byte file header, then frames with a 16-byte header each. */
final class PcapReader extends CaptureReader {

  static final int MICROS = 0xa1b2c3d4;
  static final int NANOS = 0xa1b23c4d;

  private final int nanosPerTick;
  private final int linkType;
  private long number;

  /**
   * Reads the rest of the file header. The caller has consumed the magic number, which determines
   * {@code order} and {@code nanos}.
   */
  PcapReader(InputStream in, ByteOrder order, boolean nanos) throws IOException {
    super(in);
    this.order = order;
    nanosPerTick = nanos ? 1 : 1000;
    linkType = rest(20).getInt(16) & 0x0fff_ffff;
  }

  @Override
  @Nullable CapturedFrame next() throws IOException {
    var header = block(16);
    if (header == null) {
      return null;
    }
    long seconds = Integer.toUnsignedLong(header.getInt(0));
    long ticks = Integer.toUnsignedLong(header.getInt(4));
    var time = Instant.ofEpochSecond(seconds, ticks * nanosPerTick);
    var data = rest(header.getInt(8)).array();
    return new CapturedFrame(++number, time, linkType, data, header.getInt(12));
  }
}
