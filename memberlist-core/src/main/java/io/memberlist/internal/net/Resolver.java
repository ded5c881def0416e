package io.memberlist.internal.net;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;

/**
 * Looks names up; may block for seconds. Tests and the simulator have their own implementations.
 */
public interface Resolver {

  /**
   * Returns all addresses of a host.
   *
   * @param host a name, not an IP literal
   * @return at least one
   * @throws UnknownHostException if there are none; a {@link NameServerException} if no name server
   *     answered
   */
  List<InetAddress> addresses(String host) throws UnknownHostException;

  /**
   * Returns the targets of a name's SRV records, best priority first.
   *
   * @return at least one, unresolved
   * @throws UnknownHostException if there are none; a {@link NameServerException} if no name server
   *     answered
   */
  List<InetSocketAddress> services(String name) throws UnknownHostException;
}
