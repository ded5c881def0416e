package io.memberlist.internal.driver;

import io.memberlist.Config;
import io.memberlist.Memberlist;
import io.memberlist.internal.node.DefaultMemberlist;

/** Creates nodes that run on real threads. */
public final class MemberlistFactory {

  private MemberlistFactory() {}

  /** Creates a node, which has no threads or sockets until it is started. */
  public static Memberlist of(Config config) {
    return new DefaultMemberlist(config, ThreadedSession::open);
  }
}
