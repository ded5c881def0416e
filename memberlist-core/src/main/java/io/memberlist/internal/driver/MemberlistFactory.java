package io.memberlist.internal.driver;

import io.memberlist.Config;
import io.memberlist.Memberlist;
import io.memberlist.internal.codec.PacketDecoder;
import io.memberlist.internal.codec.PacketEncoder;
import io.memberlist.internal.core.Protocol;
import io.memberlist.internal.node.DefaultMemberlist;
import io.memberlist.transport.NetTransport;
import java.util.List;

/** Creates nodes that run on real threads. */
public final class MemberlistFactory {

  private MemberlistFactory() {}

  /** Creates a node, which has no threads or sockets until it is started. */
  public static Memberlist of(Config config) {
    return new DefaultMemberlist(config, ThreadedSession::open);
  }

  /** Returns the classes whose final fields lead to most other parts of a running node. */
  public static List<Class<?>> roots() {
    return List.of(
        Config.class,
        DefaultMemberlist.class,
        NetTransport.class,
        ThreadedSession.class,
        Protocol.class,
        PacketEncoder.class,
        PacketDecoder.class);
  }
}
