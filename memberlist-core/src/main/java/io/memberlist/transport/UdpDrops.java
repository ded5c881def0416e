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
 * How many packets Linux has dropped since a socket's receive buffer was full. Other systems do not
 * tell it for single sockets.
 */
final class UdpDrops {

  private static final int ADDRESS_COLUMN = 1;
  private static final List<Path> TABLES =
      List.of(Path.of("/proc/net/udp"), Path.of("/proc/net/udp6"));

  private UdpDrops() {}

  /** The last column of the socket's line; 0 if there is none. */
  static long of(InetAddress address, int port) {
    long drops = 0;
    for (var table : TABLES) {
      try (var lines = Files.lines(table)) {
        drops += lines.skip(1).mapToLong(line -> of(address, port, line)).sum();
      } catch (IOException | RuntimeException e) {
        // another system, or no permission
      }
    }
    return drops;
  }

  /** Such as {@code 42: 0100007F:1F0A 00000000:0000 07 … 0}. */
  static long of(InetAddress address, int port, String line) {
    var columns = line.trim().split(" +");
    var local = columns[ADDRESS_COLUMN].split(":");
    boolean matches =
        Integer.parseInt(local[1], 16) == port
            && sameIp(IpAddress.unmapped(parseIp(local[0])), address.getAddress());
    return matches ? Long.parseLong(columns[columns.length - 1]) : 0;
  }

  /** A socket for all addresses is one of IPv6, whichever family was asked for. */
  private static boolean sameIp(byte[] one, byte[] other) {
    return Arrays.equals(one, other)
        || IpAddress.isUnspecified(one) && IpAddress.isUnspecified(other);
  }

  /** The kernel writes words of 4 bytes as numbers of this machine. */
  private static byte[] parseIp(String hex) {
    var words = ByteBuffer.wrap(HexFormat.of().parseHex(hex));
    var ip = ByteBuffer.allocate(words.capacity()).order(ByteOrder.nativeOrder());
    while (words.hasRemaining()) {
      ip.putInt(words.getInt());
    }
    return ip.array();
  }
}
