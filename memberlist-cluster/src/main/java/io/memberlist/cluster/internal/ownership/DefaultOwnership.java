package io.memberlist.cluster.internal.ownership;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.channel.Channel;
import io.memberlist.cluster.ManagedOwnership;
import io.memberlist.cluster.Owners;
import io.memberlist.cluster.OwnershipChange;
import io.memberlist.cluster.Shards;
import io.memberlist.cluster.internal.CodeRun;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * The thread-safe facade that the application calls. {@link Participant} makes the ownership
 * decisions, in the callbacks and tasks of its channel.
 */
public final class DefaultOwnership implements ManagedOwnership {

  private final Participant participant;
  private final ApplicationOwners owners;

  private DefaultOwnership(Participant participant) {
    this.participant = participant;
    this.owners = participant.ownApplication();
  }

  /** Opens the ownership channels, and starts watching the node's lifecycle and member list. */
  public static ManagedOwnership open(
      Memberlist node, OwnershipSettings settings, Consumer<OwnershipChange> listener) {
    return new DefaultOwnership(
        Channel.open(
            node,
            Participant.CHANNEL,
            channel -> {
              var participant = new Participant(node, channel, settings, listener);
              channel.watch(participant);
              return participant;
            }));
  }

  /**
   * Sets what runs on a thread that asks what this instance owns before it first owns keys.
   *
   * @return completes when it does. Its dependent stages must not block.
   */
  public CompletionStage<Void> onEarlyCall(Runnable action) {
    participant.earlyCall = action;
    return participant.firstShare;
  }

  @Override
  public boolean isMine(String key) {
    CodeRun.askedForWork();
    long hash = Hash.ofKey(key);
    participant.noteIfAskedEarly();
    return participant.share().contains(hash);
  }

  @Override
  public Optional<Node> ownerOf(String key) {
    return owners.ownerOf(key);
  }

  @Override
  public Shards shards(String name, int count) {
    return owners.shards(name, count);
  }

  @Override
  public List<Shards> allShards() {
    return owners.allShards();
  }

  @Override
  public List<Node> instances() {
    return owners.instances();
  }

  @Override
  public CompletionStage<Void> whenKnown() {
    return owners.whenKnown();
  }

  @Override
  public Owners of(String application) {
    return participant.application(OwnershipSettings.applicationName(application));
  }

  @Override
  public void setReady(boolean ready) {
    participant.setReady(ready);
  }

  @Override
  public Status status() {
    return participant.status();
  }

  @Override
  public void close() {
    participant.close();
  }

  @Override
  public String toString() {
    return "Ownership[status=" + status() + ", instances=" + instances() + "]";
  }
}
