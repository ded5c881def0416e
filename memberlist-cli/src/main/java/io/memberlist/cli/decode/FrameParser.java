package io.memberlist.cli.decode;

import io.memberlist.internal.net.IpAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Extracts UDP datagrams and TCP segments from captured frames, and counts the frames that it skips
 * as IP fragments, truncated or of an unsupported link type.
 */
final class FrameParser {

  private static final int LINK_NULL = 0;
  private static final int LINK_ETHERNET = 1;
  private static final int LINK_RAW_BSD = 12;
  private static final int LINK_RAW_OPENBSD = 14;
  private static final int LINK_RAW = 101;
  private static final int LINK_LOOP = 108;
  private static final int LINK_COOKED = 113;
  private static final int LINK_IPV4 = 228;
  private static final int LINK_IPV6 = 229;
  private static final int LINK_COOKED_2 = 276;

  private static final int ETHER_VLAN = 0x8100;
  private static final int ETHER_VLAN_OUTER = 0x88a8;

  private static final int TCP = 6;
  private static final int UDP = 17;
  private static final int IPV6_HOP_BY_HOP = 0;
  private static final int IPV6_ROUTING = 43;
  private static final int IPV6_FRAGMENT = 44;
  private static final int IPV6_DESTINATION = 60;

  private final Map<Integer, Integer> unknownLinks = new TreeMap<>();
  private int fragments;
  private int cut;
  private @Nullable CapturedFrame lastCut;

  /**
   * Returns the frame's UDP datagram or TCP segment. Returns null for other protocols, unsupported
   * link types, IP fragments and truncated headers.
   */
  @Nullable Segment segment(CapturedFrame frame) {
    try {
      int ip = ipOffset(frame.linkType(), frame.bytes());
      return ip < 0 ? null : ofIp(frame, ip);
    } catch (IndexOutOfBoundsException _) {
      if (frame.cut()) {
        cut++;
        lastCut = frame;
      }
      return null;
    }
  }

  /** Returns messages for the user about skipped frames. */
  List<String> omissions() {
    var sentences = new ArrayList<String>();
    unknownLinks.forEach((type, count) ->
        sentences.add(count + " frames were skipped: link type " + type + " is not supported"));
    if (fragments > 0) {
      sentences.add(fragments + " frames were skipped: fragments of IP packets");
    }
    if (lastCut != null) {
      sentences.add(
          cut + " frames were skipped: their headers are truncated, " + lastCut.cutText());
    }
    return sentences;
  }

  private int ipOffset(int linkType, byte[] b) {
    return switch (linkType) {
      case LINK_NULL, LINK_LOOP -> 4;
      case LINK_ETHERNET -> ethernet(b);
      case LINK_RAW, LINK_RAW_BSD, LINK_RAW_OPENBSD, LINK_IPV4, LINK_IPV6 -> 0;
      case LINK_COOKED -> 16;
      case LINK_COOKED_2 -> 20;
      default -> {
        unknownLinks.merge(linkType, 1, Integer::sum);
        yield -1;
      }
    };
  }

  private static int ethernet(byte[] b) {
    int type = 12;
    while (u16(b, type) == ETHER_VLAN || u16(b, type) == ETHER_VLAN_OUTER) {
      type += 4;
    }
    return type + 2;
  }

  private @Nullable Segment ofIp(CapturedFrame frame, int ip) {
    return switch ((frame.bytes()[ip] & 0xff) >> 4) {
      case 4 -> ofIpv4(frame, ip);
      case 6 -> ofIpv6(frame, ip);
      default -> null;
    };
  }

  private @Nullable Segment ofIpv4(CapturedFrame frame, int ip) {
    byte[] b = frame.bytes();
    if ((u16(b, ip + 6) & 0x3fff) != 0) {
      fragments++;
      return null;
    }
    int total = u16(b, ip + 2);
    // With TCP segmentation offload, the captured total length can be 0.
    int end = total == 0 ? frame.length() : Math.min(frame.length(), ip + total);
    int payload = ip + (b[ip] & 0x0f) * 4;
    return ofTransport(b[ip + 9] & 0xff, b, payload, end, host(b, ip + 12, 4), host(b, ip + 16, 4));
  }

  private @Nullable Segment ofIpv6(CapturedFrame frame, int ip) {
    byte[] b = frame.bytes();
    int length = u16(b, ip + 4);
    int end = length == 0 ? frame.length() : Math.min(frame.length(), ip + 40 + length);
    int next = b[ip + 6] & 0xff;
    int at = ip + 40;
    while (next == IPV6_HOP_BY_HOP || next == IPV6_ROUTING || next == IPV6_DESTINATION) {
      next = b[at] & 0xff;
      at += 8 + (b[at + 1] & 0xff) * 8;
    }
    if (next == IPV6_FRAGMENT) {
      fragments++;
      return null;
    }
    return ofTransport(next, b, at, end, host(b, ip + 8, 16), host(b, ip + 24, 16));
  }

  /**
   * Parses the UDP or TCP header at {@code at}. The IP packet ends at {@code end}, which may lie
   * beyond the captured bytes.
   */
  private static @Nullable Segment ofTransport(
      int protocol, byte[] b, int at, int end, String source, String target) {
    if (protocol != UDP && protocol != TCP) {
      return null;
    }
    int fromPort = u16(b, at);
    int toPort = u16(b, at + 2);
    var from = source + ":" + fromPort;
    var to = target + ":" + toPort;
    if (protocol == UDP) {
      int data = at + 8;
      int dataEnd = Math.min(end, at + Math.max(8, u16(b, at + 4)));
      return new Segment(
          null, from, to, fromPort, toPort, range(b, data, dataEnd), missing(b, data, dataEnd));
    }
    int flags = b[at + 13];
    var tcp =
        new Segment.Tcp(
            u16(b, at + 4) << 16 | u16(b, at + 6),
            (flags & 0x02) != 0,
            (flags & 0x10) != 0,
            (flags & 0x01) != 0,
            (flags & 0x04) != 0);
    int data = at + ((b[at + 12] & 0xff) >> 4) * 4;
    return new Segment(tcp, from, to, fromPort, toPort, range(b, data, end), missing(b, data, end));
  }

  /**
   * Copies the bytes between {@code from} and {@code to}, as far as they were captured. Returns an
   * empty array if there are none.
   */
  private static byte[] range(byte[] b, int from, int to) {
    int end = Math.min(to, b.length);
    return from < end ? Arrays.copyOfRange(b, from, end) : new byte[0];
  }

  private static int missing(byte[] b, int from, int to) {
    return Math.max(0, to - Math.max(from, b.length));
  }

  private static String host(byte[] b, int at, int length) {
    var ip = IpAddress.text(Arrays.copyOfRange(b, at, at + length));
    return length == 4 ? ip : "[" + ip + "]";
  }

  private static int u16(byte[] b, int at) {
    return (b[at] & 255) << 8 | b[at + 1] & 255;
  }
}
