package io.memberlist.internal.net;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** IP addresses as bytes and as text, without ever asking a name service. */
public final class IpAddress {

  private static final int MAPPED_PREFIX = 12;

  private IpAddress() {}

  /**
   * Reads an IP literal. Unlike {@link InetAddress#ofLiteral} it takes neither {@code 10.1} nor
   * {@code 010.0.0.1}, nor an IPv6 zone.
   *
   * @return 4 bytes for IPv4, also in mapped form, else 16; null if the text is not an IP literal
   */
  public static byte @Nullable [] parse(String text) {
    if (text.indexOf(':') < 0) {
      return parseV4(text);
    }
    var bytes = parseV6(text);
    return bytes == null ? null : unmapped(bytes);
  }

  /** Returns whether the text is an IP literal. */
  public static boolean isLiteral(String text) {
    return parse(text) != null;
  }

  private static byte @Nullable [] parseV4(String text) {
    var parts = text.split("\\.", -1);
    if (parts.length != 4) {
      return null;
    }
    var bytes = new byte[4];
    for (int i = 0; i < 4; i++) {
      var part = parts[i];
      int value = decimal(part, 255);
      if (value < 0 || part.length() > 1 && part.charAt(0) == '0') {
        return null;
      }
      bytes[i] = (byte) value;
    }
    return bytes;
  }

  /**
   * Parses decimal digits, and returns -1 for any other text or a number above {@code max}. It
   * avoids regular expressions, whose classes a node would load for this alone.
   */
  static int decimal(String text, int max) {
    int value = 0;
    for (int i = 0; i < text.length(); i++) {
      int digit = text.charAt(i) - '0';
      if (digit < 0 || digit > 9) {
        return -1;
      }
      value = 10 * value + digit;
      if (value > max) {
        return -1;
      }
    }
    return text.isEmpty() ? -1 : value;
  }

  /** Checks the characters first, because the JDK accepts more forms than Go does. */
  private static byte @Nullable [] parseV6(String text) {
    int last = text.lastIndexOf(':');
    boolean ipv4 = text.indexOf('.') >= 0;
    int digits = 0;
    for (int i = 0; i < (ipv4 ? last : text.length()); i++) {
      char c = text.charAt(i);
      digits = c == ':' ? 0 : digits + 1;
      if (digits > 4 || c != ':' && (c >= 128 || Character.digit(c, 16) < 0)) {
        return null;
      }
    }
    if (ipv4 && parseV4(text.substring(last + 1)) == null) {
      return null;
    }
    try {
      return InetAddress.ofLiteral(text).getAddress();
    } catch (IllegalArgumentException _) {
      return null;
    }
  }

  /** Returns whether these are 16 bytes that stand for an IPv4 address ({@code ::ffff:0:0/96}). */
  public static boolean isMapped(byte[] ip) {
    if (ip.length != 16 || ip[10] != -1 || ip[11] != -1) {
      return false;
    }
    for (int i = 0; i < 10; i++) {
      if (ip[i] != 0) {
        return false;
      }
    }
    return true;
  }

  /** Returns the 4-byte form of a mapped address, and any other address unchanged. */
  public static byte[] unmapped(byte[] ip) {
    return isMapped(ip) ? Arrays.copyOfRange(ip, MAPPED_PREFIX, 16) : ip;
  }

  /** Returns the 16-byte form of an IPv4 address, and any other address unchanged. */
  public static byte[] mapped(byte[] ip) {
    if (ip.length != 4) {
      return ip;
    }
    var bytes = new byte[16];
    bytes[10] = -1;
    bytes[11] = -1;
    System.arraycopy(ip, 0, bytes, MAPPED_PREFIX, 4);
    return bytes;
  }

  /** Returns whether all bytes are 0: {@code 0.0.0.0} or {@code ::}. */
  public static boolean isUnspecified(byte[] ip) {
    for (byte b : unmapped(ip)) {
      if (b != 0) {
        return false;
      }
    }
    return true;
  }

  /**
   * Converts bytes to an {@link InetAddress}.
   *
   * @param ip 4 or 16 bytes
   */
  public static InetAddress inetAddress(byte[] ip) {
    try {
      return InetAddress.getByAddress(ip);
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException("an IP address has 4 or 16 bytes, not " + ip.length, e);
    }
  }

  /** Converts bytes and a port to an {@link InetSocketAddress}. */
  public static InetSocketAddress socketAddress(byte[] ip, int port) {
    return new InetSocketAddress(inetAddress(ip), port);
  }

  /**
   * Formats an address by RFC 5952, without brackets: {@code 2001:db8::5}.
   *
   * @param ip 4 or 16 bytes; a mapped address is an IPv4 address
   */
  public static String text(byte[] ip) {
    var text = inetAddress(unmapped(ip)).getHostAddress();
    if (text.indexOf(':') < 0) {
      return text;
    }
    var groups = ":" + text + ":"; // the JDK writes all eight groups
    for (var gap = ":0".repeat(8) + ":"; gap.length() > 3; gap = gap.substring(2)) {
      int at = groups.indexOf(gap);
      if (at >= 0) {
        var before = groups.substring(Math.min(at, 1), at);
        var behind = groups.substring(at + gap.length());
        return before + "::" + behind.substring(0, Math.max(0, behind.length() - 1));
      }
    }
    return text;
  }

  /** Formats an address, followed by its zone if it has one. */
  public static String text(InetAddress address) {
    var text = text(address.getAddress());
    var zone = address.getHostAddress().indexOf('%');
    return zone < 0 ? text : text + address.getHostAddress().substring(zone);
  }

  /** Formats an address and port, with an IPv6 address in brackets. */
  public static String text(InetAddress address, int port) {
    var host = text(address);
    return (host.indexOf(':') >= 0 ? "[" + host + "]:" : host + ":") + port;
  }
}
