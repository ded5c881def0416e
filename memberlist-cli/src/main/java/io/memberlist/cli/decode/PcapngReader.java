package io.memberlist.cli.decode;

import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads pcapng, skipping blocks other than section headers, interfaces and packets. */
final class PcapngReader extends CaptureReader {

  static final int SECTION_HEADER = 0x0a0d0d0a;
  private static final int BYTE_ORDER = 0x1a2b3c4d;
  private static final int INTERFACE = 1;
  private static final int SIMPLE_PACKET = 3;
  private static final int ENHANCED_PACKET = 6;
  private static final int OPTION_END = 0;
  private static final int OPTION_RESOLUTION = 9;
  private static final BigInteger NANOS = BigInteger.valueOf(1_000_000_000);

  /** Timestamps are capped at the end of the year 9999, because RFC 3339 years have four digits. */
  private static final BigInteger LAST_SECOND = BigInteger.valueOf(253_402_300_799L);

  /** A capture interface, with the resolution of its timestamps. */
  private record Interface(int linkType, BigInteger ticksPerSecond) {}

  /** Stands in for an undeclared interface. Its huge tick rate makes every timestamp 1970-01-01. */
  private static final Interface UNKNOWN = new Interface(-1, BigInteger.TWO.pow(127));

  private final List<Interface> interfaces = new ArrayList<>();
  private long number;

  /** Reads the first section header, whose block type the caller has already consumed. */
  PcapngReader(InputStream in) throws IOException {
    super(in);
    section();
  }

  @Override
  @Nullable CapturedFrame next() throws IOException {
    while (true) {
      var type = block(4);
      if (type == null) {
        return null;
      }
      var frame = frame(type.getInt());
      if (frame != null) {
        return frame;
      }
    }
  }

  private @Nullable CapturedFrame frame(int type) throws IOException {
    if (type == SECTION_HEADER) {
      section();
      return null;
    }
    var body = rest(rest(4).getInt() - 12);
    rest(4);
    if (type == INTERFACE && body.capacity() >= 8) {
      interfaces.add(new Interface(u16(body, 0), resolution(body)));
    } else if (type == ENHANCED_PACKET && body.capacity() >= 20) {
      long ticks =
          Integer.toUnsignedLong(body.getInt(4)) << 32 | Integer.toUnsignedLong(body.getInt(8));
      var from = from(body.getInt(0));
      return frame(from, ticks, body.position(20), body.getInt(12), body.getInt(16));
    } else if (type == SIMPLE_PACKET && body.capacity() >= 4) {
      return frame(from(0), 0, body.position(4), body.getInt(0), body.getInt(0));
    }
    return null;
  }

  /**
   * Reads a section header. Its length precedes the byte-order mark, so both are read before the
   * length is decoded.
   */
  private void section() throws IOException {
    var start = rest(8);
    boolean little = start.order(ByteOrder.LITTLE_ENDIAN).getInt(4) == BYTE_ORDER;
    order = little ? ByteOrder.LITTLE_ENDIAN : ByteOrder.BIG_ENDIAN;
    rest(start.order(order).getInt(0) - 12);
    interfaces.clear();
  }

  /**
   * Returns the interface's ticks per second, by default a million. The resolution option holds an
   * exponent of ten, or of two if its top bit is set.
   */
  private static BigInteger resolution(ByteBuffer body) {
    int exponent = 6;
    int at = 8;
    while (at + 4 < body.capacity() && u16(body, at) != OPTION_END) {
      if (u16(body, at) == OPTION_RESOLUTION) {
        exponent = body.get(at + 4) & 0xff;
      }
      at += 4 + (u16(body, at + 2) + 3) / 4 * 4;
    }
    return (exponent & 0x80) == 0
        ? BigInteger.TEN.pow(exponent)
        : BigInteger.TWO.pow(exponent & 0x7f);
  }

  private Interface from(int index) {
    return index >= 0 && index < interfaces.size() ? interfaces.get(index) : UNKNOWN;
  }

  /**
   * Builds a frame from the rest of the body. It takes at most {@code length} bytes, to leave out
   * the block's padding.
   */
  private CapturedFrame frame(
      Interface from, long ticks, ByteBuffer body, int length, int wireLength) {
    var data = new byte[length < 0 ? body.remaining() : Math.min(length, body.remaining())];
    body.get(data);
    var nanos =
        new BigInteger(Long.toUnsignedString(ticks)).multiply(NANOS).divide(from.ticksPerSecond);
    var parts = nanos.divideAndRemainder(NANOS);
    var time = Instant.ofEpochSecond(parts[0].min(LAST_SECOND).longValue(), parts[1].longValue());
    return new CapturedFrame(++number, time, from.linkType, data, wireLength);
  }

  private static int u16(ByteBuffer body, int at) {
    return body.getShort(at) & 0xffff;
  }
}
