package io.memberlist.research.peers;

import java.util.concurrent.atomic.AtomicLong;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.Receiver;

/** A member of JGroups. */
record JGroupsPeer(JChannel channel) implements Host.Peer {

  static Host.Peer start(int port, int seedPort, AtomicLong received) throws Exception {
    var channel = JGroupsStack.onLoopback(port, seedPort);
    channel.getProtocolStack().getTransport().getMessageStats().enable(true);
    channel.setReceiver(
        new Receiver() {
          @Override
          public void receive(Message message) {
            received.incrementAndGet();
          }
        });
    return new JGroupsPeer(channel.connect("peers"));
  }

  @Override
  public int members() {
    return channel.getView().size();
  }

  @Override
  public long bytesSent() {
    return channel.getProtocolStack().getTransport().getMessageStats().getNumBytesSent();
  }

  @Override
  public void flood(Host.Peer to, byte[] message, int count) throws Exception {
    for (int i = 0; i < count; i++) {
      channel.send(((JGroupsPeer) to).channel.getAddress(), message);
    }
  }

  @Override
  public void stop() {
    channel.close();
  }
}
