package io.memberlist.spring.internal.node;

import static io.memberlist.spring.internal.node.Confinement.LOOPBACK;

import io.memberlist.MemberlistException;
import io.memberlist.TransportBindException;
import io.memberlist.spring.internal.node.access.NodeUser;
import io.memberlist.transport.TransportFactory;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketException;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.context.Lifecycle;

/**
 * Holds the node's port on 127.0.0.1 too, for a confined node whose seeds have put it on another
 * loopback address. Two instances could otherwise have the same port, and each be the first member.
 */
final class PortReservation implements Lifecycle, NodeUser, AutoCloseable, AopInfrastructureBean {

  private transient volatile @Nullable DatagramSocket socket;

  void take(TransportFactory.Context node) {
    try {
      socket = new DatagramSocket(new InetSocketAddress(LOOPBACK, node.bindPort()));
    } catch (SocketException e) {
      if (!new TransportBindException("UDP", LOOPBACK, node.bindPort(), e).portInUse()) {
        return; // This machine has no such address, so no instance listens there.
      }
      throw new MemberlistException(
          ("Port %s on %s is already in use, probably by an instance that this one would not find,"
                  + " because its seeds are on %s. Give all instances the same"
                  + " 'memberlist.join.seeds', or set another 'memberlist.bind-port'.")
              .formatted(node.bindPort(), LOOPBACK, node.bindAddr()),
          e);
    }
  }

  @Override
  public void start() {
    // The port is reserved when the node starts.
  }

  @Override
  public void stop() {
    var reserved = socket;
    socket = null;
    if (reserved != null) {
      reserved.close();
    }
  }

  @Override
  public boolean isRunning() {
    return socket != null;
  }

  @Override
  public void close() {
    stop();
  }
}
