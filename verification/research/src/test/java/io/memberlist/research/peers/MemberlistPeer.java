package io.memberlist.research.peers;

import io.memberlist.Config;
import io.memberlist.Delegate;
import io.memberlist.Memberlist;
import io.memberlist.NodeState;
import io.memberlist.broadcast.TransmitLimitedQueue;
import io.memberlist.metrics.Metric;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** A member of this library, set up as the starter does it. */
record MemberlistPeer(Memberlist node) implements Host.Peer {

  static Host.Peer start(int port, int seedPort, AtomicLong received) {
    var broadcasts = new TransmitLimitedQueue(1, () -> 1);
    var delegate =
        new Delegate() {
          @Override
          public void notifyMsg(byte[] message) {
            received.incrementAndGet();
          }

          @Override
          public TransmitLimitedQueue broadcastQueue() {
            return broadcasts;
          }
        };
    var config = Config.lan().withImprovements().name("n" + port).delegate(delegate);
    var node = Memberlist.create(config.bindAddr("127.0.0.1").bindPort(port).build());
    if (port != seedPort) {
      node.join(List.of("127.0.0.1:" + seedPort));
    }
    return new MemberlistPeer(node);
  }

  @Override
  public int members() {
    return node.numMembers();
  }

  @Override
  public int aliveMembers() {
    return (int) node.members().stream().filter(each -> each.state() == NodeState.ALIVE).count();
  }

  @Override
  public long bytesSent() {
    return node.statistics().get(Metric.UDP_SENT) + node.statistics().get(Metric.TCP_SENT);
  }

  @Override
  public void flood(Host.Peer to, byte[] message, int count) {
    var receiver = ((MemberlistPeer) to).node.localNode();
    for (int i = 0; i < count; i++) {
      node.sendBestEffort(receiver, message);
    }
  }

  @Override
  public void stop() {
    node.shutdown();
  }
}
