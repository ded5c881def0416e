package io.memberlist.cluster.internal.standing;

import io.memberlist.channel.Channel;
import java.util.Collection;

/** A helper for sending messages that can safely be dropped once the local node has stopped. */
public final class BestEffort {

  private BestEffort() {}

  /** Sends a message, unless the node is stopped or the channel is closed. */
  public static void sendIfRunning(Channel channel, Collection<String> members, byte[] message) {
    try {
      channel.send(members, message);
    } catch (IllegalStateException _) {
      // Drop the message. Checking isRunning() first would be racy, because another thread can stop
      // the node at any moment.
    }
  }
}
