package io.memberlist.spring.internal.cache;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.channel.Channel;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.channel.Refusal;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Asks, after this node has been cut off from all members, whether another instance has run
 * throughout. If all were replaced meanwhile, nobody can report what they have evicted.
 *
 * <p>A question is an empty message, and an answer holds the nanoseconds for which its sender has
 * been listening to evictions. Use it only in turn with the handler of the evictions.
 */
final class RollCall implements AutoCloseable {

  /** Leaves time to clear the caches within two seconds of the contact. */
  private static final Duration PATIENCE = Duration.ofSeconds(1);

  private static final class Call {
    final long cutAt;
    final Set<String> asked = new HashSet<>();
    final Set<String> refused = new HashSet<>();
    final Set<String> instances = new TreeSet<>();
    boolean witnessed;

    Call(long cutAt) {
      this.cutAt = cutAt;
    }
  }

  private final Memberlist node;
  private final Channel evictions;
  private final Channel channel;
  private final Predicate<Node> isInstance;
  private final Consumer<String> onUnwitnessed;
  private volatile @Nullable Long startedAt;
  private @Nullable Call call;

  /**
   * Opens the channel of the questions and answers.
   *
   * @param isInstance whether a member has the same caches as this node
   * @param onUnwitnessed takes the name of an instance whose evictions may be missing
   */
  RollCall(
      Memberlist node,
      Channel evictions,
      Predicate<Node> isInstance,
      Consumer<String> onUnwitnessed) {
    this.node = node;
    this.evictions = evictions;
    this.isInstance = isInstance;
    this.onUnwitnessed = onUnwitnessed;
    this.channel = node.channel("memberlist.caches.roll-call", new Handler());
  }

  void started() {
    startedAt = evictions.nanoTime();
    call = null;
  }

  void begin(Duration silence) {
    var current = new Call(evictions.nanoTime() - silence.toNanos());
    if (call != null) {
      end(call); // Another cut has kept its answers away.
    }
    call = current;
    node.missing().stream().filter(isInstance).forEach(m -> current.instances.add(m.name()));
    membersChanged();
    evictions.schedule(PATIENCE, () -> end(current));
  }

  /** Asks the instances that are listed, and only those, so that no question counts as lost. */
  void membersChanged() {
    var current = call;
    if (current == null || current.witnessed) {
      return;
    }
    for (var member : node.members()) {
      var name = member.name();
      if (!name.equals(node.config().name()) && isInstance.test(member)) {
        current.instances.add(name);
        if (member.state() == NodeState.ALIVE && current.asked.add(name) && channel.isRunning()) {
          channel.send(name, new byte[0]);
        }
      }
    }
  }

  /** Returns whether a call is about to show if an instance can report what this node missed. */
  boolean isUnderWay() {
    return call != null && !call.instances.isEmpty();
  }

  private void end(Call ended) {
    if (call != ended) {
      return;
    }
    call = null;
    if (!ended.witnessed) {
      ended.instances.removeAll(ended.refused);
      ended.instances.stream().findFirst().ifPresent(onUnwitnessed);
    }
  }

  @Override
  public void close() {
    channel.close();
  }

  /** Answers on its own thread, so that a backlog of evictions does not cause a clear. */
  private final class Handler implements ChannelHandler {

    @Override
    public void received(String sender, byte[] message) {
      var since = startedAt;
      if (message.length >= Long.BYTES) {
        // The answer may have been on its way for as long as it is waited for.
        long from = evictions.nanoTime() - PATIENCE.toNanos() - ByteBuffer.wrap(message).getLong();
        update(current -> current.witnessed |= from - current.cutAt <= 0);
      } else if (since != null && channel.isRunning()) {
        long running = evictions.nanoTime() - since;
        channel.send(sender, ByteBuffer.allocate(Long.BYTES).putLong(running).array());
      }
    }

    /** A member that only looks like an instance has no evictions to miss. */
    @Override
    public void refused(Node member, Refusal reason, Iterable<byte[]> messages) {
      update(current -> current.refused.add(member.name()));
    }

    @Override
    public boolean maySend(Node member) {
      return false;
    }

    private void update(Consumer<Call> change) {
      evictions.execute(
          () -> {
            if (call != null) {
              change.accept(call);
            }
          });
    }
  }
}
