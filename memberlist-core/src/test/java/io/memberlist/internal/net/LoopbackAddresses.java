package io.memberlist.internal.net;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;

/** The loopback addresses beside 127.0.0.1, which Linux and Windows have and macOS lacks. */
public final class LoopbackAddresses {

  private LoopbackAddresses() {}

  /** Returns the address. Where it is missing, this skips the test, unless the build is CI's. */
  public static String assume(String address) {
    assumeTrue(
        exists(address) || "required".equals(System.getProperty("externals")),
        "this machine lacks the loopback address " + address);
    return address;
  }

  /** Returns whether a server can listen on the address. */
  public static boolean exists(String address) {
    try (var unused = new ServerSocket(0, 1, InetAddress.getByName(address))) {
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
