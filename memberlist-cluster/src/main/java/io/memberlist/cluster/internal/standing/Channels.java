package io.memberlist.cluster.internal.standing;

import io.memberlist.channel.Channel;
import java.util.Collection;

/** Sends messages that mean nothing once their node has stopped. */
public final class Channels {

  private Channels() {}

  /** Sends a message, unless the node is stopped or the channel is closed. */
  public static void sendIfRunning(Channel channel, Collection<String> members, byte[] message) {
    try {
      channel.send(members, message);
    } catch (IllegalStateException e) {
      // Another thread can stop the node at any moment, so asking first would not do.
    }
  }
}
