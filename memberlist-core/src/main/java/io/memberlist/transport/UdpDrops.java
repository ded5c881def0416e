package io.memberlist.transport;

import io.memberlist.internal.net.IpAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/**
 * Reads how many packets Linux has dropped because a socket's receive buffer was full. Other
 * systems do not report this for a single socket.
 */
final class UdpDrops {

  private static final int ADDRESS_COLUMN = 1;
  private static final List<Path> TABLES =
      List.of(Path.of("/proc/net/udp"), Path.of("/proc/net/udp6"));

  private UdpDrops() {}

  /** Returns the socket's count of dropped packets, or 0 if it is unknown. */
  static long of(InetAddress address, int port) {
    long drops = 0;
    for (var table : TABLES) {
      try (var lines = Files.lines(table)) {
        drops += lines.skip(1).mapToLong(line -> of(address, port, line)).sum();
      } catch (IOException | RuntimeException _) {
        // this is not Linux, or the table is not readable
      }
    }
    return drops;
  }

  /**
   * Returns the last column of a line such as {@code 42: 0100007F:1F0A 00000000:0000 07 … 0}, or 0
   * if the line describes another socket.
   */
  static long of(InetAddress address, int port, String line) {
    var columns = line.trim().split(" +");
    var local = columns[ADDRESS_COLUMN].split(":");
    boolean matches =
        Integer.parseInt(local[1], 16) == port
            && sameIp(IpAddress.unmapped(parseIp(local[0])), address.getAddress());
    return matches ? Long.parseLong(columns[columns.length - 1]) : 0;
  }

  /**
   * Treats all wildcard addresses as equal, because Java binds an IPv6 socket for either family.
   */
  private static boolean sameIp(byte[] one, byte[] other) {
    return Arrays.equals(one, other)
        || IpAddress.isUnspecified(one) && IpAddress.isUnspecified(other);
  }

  /** Parses an address, which the kernel prints as 4-byte words in the machine's byte order. */
  private static byte[] parseIp(String hex) {
    var words = ByteBuffer.wrap(HexFormat.of().parseHex(hex));
    var ip = ByteBuffer.allocate(words.capacity()).order(ByteOrder.nativeOrder());
    while (words.hasRemaining()) {
      ip.putInt(words.getInt());
    }
    return ip.array();
  }
}
