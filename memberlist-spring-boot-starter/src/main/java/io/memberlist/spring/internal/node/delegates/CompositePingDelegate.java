package io.memberlist.spring.internal.node.delegates;

import io.memberlist.Node;
import io.memberlist.PingDelegate;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** Notifies all beans of completed pings, and sends the first payload that is not empty. */
record CompositePingDelegate(Supplier<List<DelegateBean<PingDelegate>>> beans)
    implements PingDelegate {

  @Override
  public byte[] ackPayload() {
    for (var bean : beans.get()) {
      var payload = bean.getOrNull("ackPayload", PingDelegate::ackPayload);
      if (payload != null && payload.length > 0) {
        return payload;
      }
    }
    return new byte[0];
  }

  @Override
  public void notifyPingComplete(Node node, Duration rtt, byte[] payload) {
    for (var bean : beans.get()) {
      bean.run("notifyPingComplete", target -> target.notifyPingComplete(node, rtt, payload));
    }
  }
}
