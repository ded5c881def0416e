package io.memberlist;

import io.memberlist.internal.net.IpAddress;
import io.memberlist.internal.net.MachineAddress;
import java.net.BindException;
import org.jspecify.annotations.Nullable;

/** Thrown when a socket cannot be bound. */
public final class TransportBindException extends MemberlistException {
  private static final long serialVersionUID = 1L;

  /** Lower ports often need privileges, and that failure looks like a port in use. */
  private static final int FIRST_UNPRIVILEGED_PORT = 1024;

  private final String protocol;
  private final String address;
  private final int port;
  private final boolean portInUse;

  /**
   * Creates an exception for the given protocol, address and port.
   *
   * @param protocol {@code UDP} or {@code TCP}
   * @param address the local address
   * @param port the port, or 0 if any free port was requested
   */
  public TransportBindException(
      String protocol, String address, int port, @Nullable Throwable cause) {
    this(protocol, address, port, cause, portInUse(address, port, cause));
  }

  private TransportBindException(
      String protocol, String address, int port, @Nullable Throwable cause, boolean portInUse) {
    super(text(protocol + " port " + port + " on " + address, port, cause, portInUse), cause);
    this.protocol = protocol;
    this.address = address;
    this.port = port;
    this.portInUse = portInUse;
  }

  private static String text(String what, int port, @Nullable Throwable cause, boolean portInUse) {
    if (portInUse) {
      boolean special = port < FIRST_UNPRIVILEGED_PORT;
      return what
          + " is already in use"
          + (special ? ", or this process may not open ports below " + FIRST_UNPRIVILEGED_PORT : "")
          + "; set bindPort to another port, 0 picks a free one";
    }
    return "could not bind "
        + what
        + ": "
        + (cause == null ? "unknown reason" : cause.getMessage())
        + "; set bindAddr to an address of this machine, or to 0.0.0.0 for all";
  }

  /**
   * Returns whether the port is taken. The JDK throws the same exception for an address that is not
   * local, and its message is localized. So this tries the address with any free port.
   */
  private static boolean portInUse(String address, int port, @Nullable Throwable cause) {
    var ip = IpAddress.parse(address);
    return cause instanceof BindException
        && port != 0
        && ip != null
        && MachineAddress.canBind(IpAddress.inetAddress(ip));
  }

  /** Returns the protocol, {@code UDP} or {@code TCP}. */
  public String protocol() {
    return protocol;
  }

  /** Returns the address that could not be bound. */
  public String address() {
    return address;
  }

  /** Returns the port that could not be bound. */
  public int port() {
    return port;
  }

  /**
   * Returns whether the port is already in use. That is false for port 0, and for an address that
   * this machine lacks, even a loopback one.
   */
  public boolean portInUse() {
    return portInUse;
  }
}
