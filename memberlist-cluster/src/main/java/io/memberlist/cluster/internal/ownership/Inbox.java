package io.memberlist.cluster.internal.ownership;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.channel.Channel;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.channel.Gap;
import io.memberlist.channel.NodeWatcher;
import io.memberlist.channel.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Passes on what the channel reports to a participant, which is created after the channel. */
final class Inbox implements ChannelHandler {

  private final Channel channel;
  private final List<Consumer<Participant>> early = new ArrayList<>();
  private @Nullable Participant started;

  Inbox(Memberlist node) {
    channel = node.channel(Participant.CHANNEL, this);
  }

  Channel channel() {
    return channel;
  }

  void deliverTo(Participant participant) {
    channel.watch(
        new NodeWatcher() {
          @Override
          public void started() {
            started = participant;
            participant.started();
            early.forEach(call -> call.accept(participant));
            early.clear();
          }

          @Override
          public void membersChanged() {
            participant.refresh();
          }

          @Override
          public void stopping() {
            participant.stopping();
          }
        });
  }

  @Override
  public void received(String sender, byte[] message) {
    pass(participant -> participant.received(sender, message));
  }

  /** Ownership follows failures in the member list. */
  @Override
  public boolean maySend(Node member) {
    return false;
  }

  @Override
  public void missed(Gap gap) {
    pass(participant -> participant.missed(gap.sender()));
  }

  @Override
  public void refused(Node member, Refusal reason, Iterable<byte[]> messages) {
    pass(participant -> participant.refused(member));
  }

  private void pass(Consumer<Participant> call) {
    if (started == null) {
      early.add(call);
    } else {
      call.accept(started);
    }
  }
}
