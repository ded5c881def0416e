package io.memberlist.research.peers;

import org.jgroups.JChannel;

/** The stack for TCP that JGroups ships, kept on loopback. */
public final class JGroupsStack {

  private JGroupsStack() {}

  /** Returns a channel that has not been connected yet. */
  public static JChannel onLoopback(int port, int seedPort) throws Exception {
    System.setProperty("jgroups.bind_addr", "127.0.0.1");
    System.setProperty("jgroups.tcpping.initial_hosts", "127.0.0.1[" + seedPort + "]");
    System.setProperty("jgroups.tcp.port_range", "0");
    var channel = new JChannel("tcp.xml").name("n" + port);
    var transport = channel.getProtocolStack().getTransport();
    transport.setBindPort(port);
    // Diagnostics would listen to multicast and on all interfaces.
    transport.getDiagnosticsHandler().setEnabled(false);
    return channel;
  }
}
