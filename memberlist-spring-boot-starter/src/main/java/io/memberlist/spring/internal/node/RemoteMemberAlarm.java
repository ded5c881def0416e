package io.memberlist.spring.internal.node;

import io.memberlist.internal.UntrustedText;
import io.memberlist.internal.net.MachineAddress;
import io.memberlist.spring.event.NodeJoinedEvent;
import io.memberlist.spring.internal.beans.OwnListener;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationListener;

/**
 * Logs once that a confined node has learned of a member on another machine. A loopback seed can
 * lead there, as a local Serf or Consul agent does, and no setting shows that at startup.
 */
final class RemoteMemberAlarm implements ApplicationListener<NodeJoinedEvent>, OwnListener {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.lifecycle");

  private final AtomicBoolean logged = new AtomicBoolean();

  @Override
  public void onApplicationEvent(NodeJoinedEvent event) {
    var member = event.getNode();
    if (!MachineAddress.isOfThisMachine(member.address().getAddress())
        && Exposure.isLoopback(event.getMemberlist().config().bindAddr())
        && logged.compareAndSet(false, true)) {
      log.error(
          "Member {} is at {} on another machine and cannot reach this instance, because without"
              + " encryption this instance accepts members from its own machine only. Set"
              + " memberlist.trusted-network=true if only members can reach the gossip port, or"
              + " switch encryption on in the whole cluster.",
          UntrustedText.escape(member.name()),
          member.addressText());
    }
  }
}
