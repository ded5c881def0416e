package io.memberlist.internal.channel;

import io.memberlist.Node;
import io.memberlist.channel.Gap;
import io.memberlist.channel.Gap.Cause;
import io.memberlist.internal.channel.Frame.Activity;
import io.memberlist.internal.channel.Frame.Data;
import io.memberlist.internal.channel.Frame.Status;
import io.memberlist.internal.log.LogEvent.Level;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the messages that arrive on one channel from one sending node, between its start and its
 * shutdown.
 */
final class InboundLink {

  final String sender;
  final String channel;
  final long senderSession;
  private final Reassembly reassembly;
  private long end;
  private Activity activity = Activity.ACTIVE;
  private boolean skippedWhileNotOpen;
  private boolean failureReported;

  /** When this node last heard of a new message, or {@code NEVER} if the link has had none. */
  long lastMessageAt = Link.NEVER;

  /** When this node first saw that the sender had left the cluster, or {@code NEVER}. */
  long senderLeftAt = Link.NEVER;

  long heardAt;

  /**
   * Whether the sender seems to have restarted since it began this message sequence: it answered a
   * ping with a session id other than {@link #senderSession}. That id changes at every start.
   */
  boolean superseded;

  /**
   * The channels that the sender had left open before a restart. Their handlers on this node have
   * been told of possible message loss, and need no second report. The list is empty unless this
   * node learned of the restart from the first data of this message sequence.
   */
  List<String> endedChannels = List.of();

  /**
   * Counts timer ticks without data from the sender, to detect that it has fallen silent. Unlike
   * clock time, ticks do not pass while this process is paused.
   */
  int quietTicks;

  /**
   * When the sender closed this message sequence or was reported as failed. It is {@code NEVER}
   * until then, and again if the sender turns out to be alive.
   */
  long endedAt = Link.NEVER;

  InboundLink(Data first, Reassembly.Budget budget) {
    sender = first.sender();
    channel = first.channel();
    senderSession = first.session();
    reassembly = new Reassembly(budget, first.confirmed());
  }

  long next() {
    return reassembly.next();
  }

  /** Handles incoming data, and queues its messages and any loss notices (gaps) for the handler. */
  Status receive(Data data, HandlerQueue handlerQueue, long now) {
    heard(data, now);
    reportSkipped(handlerQueue);
    if (end > next() && !handlerQueue.hasRoom(end - next())) {
      return Status.BUSY;
    }
    if (data.first() > next()) {
      var reason = "its backlog was full or too old while this node was slow or out of reach";
      handlerQueue.addGap(new Gap(sender, Cause.DROPPED), Level.WARN, reason);
      reassembly.skipTo(data.first());
    }
    boolean room = reassembly.accept(data.offset(), data.payload().getFirst(), sink(handlerQueue));
    if (data.end() == end && next() == end && data.activity().compareTo(activity) > 0) {
      activity = data.activity();
      endedAt = activity == Activity.CLOSED ? now : Link.NEVER;
      if (activity == Activity.CLOSED) {
        handlerQueue.addStop(sender);
      }
    }
    return room ? Status.ACCEPTED : Status.BUSY;
  }

  /** Handles a frame for a channel that is not open here, by skipping all messages sent so far. */
  Status refuse(Data data, long now) {
    heard(data, now);
    if (end > next()) {
      skippedWhileNotOpen = true;
      reassembly.skipTo(end);
    }
    activity = Activity.CLOSED;
    return Status.NOT_OPEN;
  }

  private void heard(Data data, long now) {
    heardAt = now;
    quietTicks = 0;
    endedAt = failureReported ? Link.NEVER : endedAt;
    failureReported = false;
    if (data.end() > end) {
      end = data.end();
      lastMessageAt = now;
      activity = Activity.ACTIVE;
    }
  }

  private Reassembly.Sink sink(HandlerQueue handlerQueue) {
    return new Reassembly.Sink() {
      @Override
      public void messages(Messages messages) {
        handlerQueue.addMessages(sender, messages);
      }

      @Override
      public void tooLarge(long length) {
        var reason =
            "a message of "
                + length
                + " bytes does not fit; give all members the same "
                + Backlog.SETTING;
        handlerQueue.addGap(new Gap(sender, Cause.DROPPED), Level.WARN, reason);
      }
    };
  }

  /** Tells the handler if messages were discarded because they came before the channel was open. */
  void reportSkipped(HandlerQueue handlerQueue) {
    if (skippedWhileNotOpen) {
      skippedWhileNotOpen = false;
      var reason = "they arrived before the channel was opened";
      handlerQueue.addGap(new Gap(sender, Cause.NOT_OPEN), Level.WARN, reason);
    }
  }

  /**
   * Returns whether this message sequence is still open and its sender has not been reported as
   * failed. If the sender disappears in this state, messages may have been lost.
   */
  boolean isOpenEnded() {
    return activity != Activity.CLOSED && !failureReported;
  }

  LinkReport asReport(long sentUntil) {
    return new LinkReport(senderSession, sender, channel, sentUntil, LinkReport.ANYBODY);
  }

  /** Returns whether the sender should soon send either more data or a notice that it is idle. */
  boolean expectsMore() {
    return activity == Activity.ACTIVE && !failureReported;
  }

  /**
   * Reports possible message loss because the sender is gone, and frees the incomplete data. If the
   * link has had no message, the handler is first asked whether the member sends at all.
   */
  void reportFailure(HandlerQueue handlerQueue, @Nullable Node member, String reason, long now) {
    if (end == 0 && member != null) {
      handlerQueue.addDeparture(member, reason);
    } else {
      var level = activity == Activity.ACTIVE ? Level.WARN : Level.INFO;
      handlerQueue.addGap(new Gap(sender, Cause.SENDER_FAILED), level, reason);
    }
    failureReported = true;
    endedAt = now;
    reassembly.release();
  }

  /** Closes this incoming message sequence and frees its buffers, without notifying a handler. */
  void abandon() {
    skippedWhileNotOpen |= end > next();
    activity = Activity.CLOSED;
    reassembly.release();
  }
}
