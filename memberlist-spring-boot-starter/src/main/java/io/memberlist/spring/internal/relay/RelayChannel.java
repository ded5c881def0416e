package io.memberlist.spring.internal.relay;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.channel.Audience;
import io.memberlist.channel.Channel;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.channel.Gap;
import io.memberlist.channel.Refusal;
import io.memberlist.spring.internal.relay.Losses.Reason;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.msgpack.core.MessagePackException;
import org.slf4j.event.Level;

/** A relay's channel, which counts lost messages. */
public final class RelayChannel implements AutoCloseable {

  /** The callbacks that a relay implements to receive messages. */
  public interface Receiver {

    /** Handles a message, or throws if it cannot be read. */
    void received(String sender, byte[] message) throws IOException;

    /**
     * Returns whether the member is expected to have this channel open. Only then do messages that
     * it refuses count as lost.
     */
    default boolean isExpected(Node member) {
      return false;
    }
  }

  private final Channel channel;
  private final Audience audience;
  private final Losses losses;
  private final AtomicBoolean receiving = new AtomicBoolean(true);

  /** Opens the channel to the members that match the filter. */
  public RelayChannel(
      Memberlist node, String name, Predicate<Node> filter, Losses losses, Receiver receiver) {
    this.losses = losses;
    this.channel = node.channel(name, new Handler(node, losses, receiver, receiving));
    this.audience = channel.to(filter);
  }

  /**
   * Sends a message. A failure is counted instead of thrown, so that local delivery can go on.
   *
   * @param subject names the message in the log
   */
  public void send(byte[] message, String subject) {
    try {
      audience.send(message);
    } catch (IllegalArgumentException e) {
      losses.add(Reason.TOO_LARGE, subject + " stays on this instance: " + e.getMessage());
    } catch (IllegalStateException _) {
      losses.add(Reason.UNSENT, subject + " stays on this instance, whose node is not running");
    }
  }

  /** Discards incoming messages from now on. Sending still works. */
  public void stopReceiving() {
    receiving.set(false);
  }

  @Override
  public void close() {
    channel.close();
  }

  private record Handler(Memberlist node, Losses losses, Receiver receiver, AtomicBoolean receiving)
      implements ChannelHandler {

    @Override
    public void received(String sender, byte[] message) {
      if (!receiving.get()) {
        return;
      }
      try {
        receiver.received(sender, message);
      } catch (IOException | MessagePackException e) {
        losses.add(Reason.UNREADABLE, "cannot read a message from " + sender + ": " + e);
      }
    }

    /**
     * Returns false, so that no possible message loss is reported when a member that was never
     * heard on this channel fails. A relay could only count and log it, and the member's failure is
     * already logged.
     */
    @Override
    public boolean maySend(Node member) {
      return false;
    }

    /**
     * Counts a possible loss of messages. If the cause is a failed sender and this node has left,
     * it is logged only at INFO, because a node that has left mistakes shutdowns for failures.
     */
    @Override
    public void missed(Gap gap) {
      boolean expected =
          gap.cause() == Gap.Cause.SENDER_FAILED && node.status() == Memberlist.Status.LEFT;
      var detail = "messages of " + gap.sender() + " may be missing: " + gap.cause();
      losses.add(Reason.GAP, expected ? Level.INFO : Level.WARN, detail);
    }

    @Override
    public void refused(Node member, Refusal reason, Iterable<byte[]> messages) {
      if (receiver.isExpected(member)) {
        var detail = member.name() + " gets no messages: it has this relay off";
        messages.forEach(message -> losses.add(Reason.UNSENT, detail));
      }
    }
  }
}
