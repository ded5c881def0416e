package io.memberlist.cli.decode;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/** Reads a capture frame by frame, without waiting for the end of the input. */
abstract class CaptureReader implements AutoCloseable {

  /**
   * The largest block accepted, in bytes. Real frames are far smaller, so more means corruption.
   */
  private static final int LARGEST_BLOCK = 64 << 20;

  private final InputStream in;

  /** The byte order in which the capture was written. */
  ByteOrder order = ByteOrder.LITTLE_ENDIAN;

  CaptureReader(InputStream in) {
    this.in = in;
  }

  /**
   * Returns the next frame, or null at the end.
   *
   * @throws DamagedCaptureException if the capture is corrupt and cannot be read further
   */
  abstract @Nullable CapturedFrame next() throws IOException;

  /** Reads exactly {@code length} bytes, or returns null if the capture has already ended. */
  final @Nullable ByteBuffer block(int length) throws IOException {
    if (length < 0 || length > LARGEST_BLOCK) {
      throw new DamagedCaptureException(
          "the capture is damaged: a block of " + Integer.toUnsignedLong(length) + " bytes");
    }
    var bytes = in.readNBytes(length);
    if (bytes.length == 0 && length > 0) {
      return null;
    }
    if (bytes.length < length) {
      throw cut();
    }
    return ByteBuffer.wrap(bytes).order(order);
  }

  /** Reads exactly {@code length} bytes, and throws if the capture ends first. */
  final ByteBuffer rest(int length) throws IOException {
    var bytes = block(length);
    if (bytes == null) {
      throw cut();
    }
    return bytes;
  }

  private static DamagedCaptureException cut() {
    return new DamagedCaptureException(
        "the capture ends in the middle of a frame; everything before it was read");
  }

  @Override
  public void close() throws IOException {
    in.close();
  }

  /**
   * Returns whether the input starts like a capture rather than hex text. Peeks at two bytes at
   * most, so that live input is not delayed.
   */
  static boolean isCapture(InputStream in) throws IOException {
    in.mark(2);
    int first = in.read();
    boolean capture =
        first == '\n' ? in.read() == '\r' : first == 0xd4 || first == 0xa1 || first == 'M';
    in.reset();
    return capture;
  }

  /**
   * Detects the format, pcap or pcapng, and returns a reader for it.
   *
   * @param name the input's name for error messages
   * @throws DamagedCaptureException if the input is not a capture
   */
  static CaptureReader open(String name, InputStream in) throws IOException {
    var magic = in.readNBytes(Integer.BYTES);
    if (magic.length == 0) {
      throw new DamagedCaptureException(name + " is empty");
    }
    int first = magic.length < Integer.BYTES ? 0 : ByteBuffer.wrap(magic).getInt();
    if (first == PcapngReader.SECTION_HEADER) {
      return new PcapngReader(in);
    }
    for (var order : new ByteOrder[] {ByteOrder.LITTLE_ENDIAN, ByteOrder.BIG_ENDIAN}) {
      int inOrder = order == ByteOrder.BIG_ENDIAN ? first : Integer.reverseBytes(first);
      if (inOrder == PcapReader.MICROS || inOrder == PcapReader.NANOS) {
        return new PcapReader(in, order, inOrder == PcapReader.NANOS);
      }
    }
    throw new DamagedCaptureException(name + " is neither a pcap nor a pcapng file");
  }
}
