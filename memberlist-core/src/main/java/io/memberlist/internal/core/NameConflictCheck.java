package io.memberlist.internal.core;

import io.memberlist.NodeState;
import io.memberlist.internal.table.PushPullChecks;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.internal.wire.Ping;
import io.memberlist.internal.wire.PushNodeState;
import io.memberlist.internal.wire.RemoteState;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Fails a join if another living node has this node's name. This node would see the others, but
 * none of them would see it, and its leave would be taken for that of the other node. A record
 * alone proves no conflict, since a node that returns at a new address finds its old record. So the
 * recorded address is pinged first.
 */
final class NameConflictCheck {

  /** Several pings are sent at once, because a packet may be lost. */
  private static final int PINGS = 3;

  private final ProtocolContext context;
  private final Membership membership;
  private final Broadcasts broadcasts;
  private final NameClaim claim;
  private final long timeoutNanos;
  private final Map<Integer, HolderCheck> checksBySeqNo = new HashMap<>();

  NameConflictCheck(
      ProtocolContext context, Membership membership, Broadcasts broadcasts, NameClaim claim) {
    this.context = context;
    this.membership = membership;
    this.broadcasts = broadcasts;
    this.claim = claim;
    timeoutNanos = 2 * context.config.probeTimeout().toNanos(); // a slow node gets twice the time
  }

  /**
   * Merges the state of a join unless the name is taken. {@code callback} gets the address of the
   * name's holder, or null.
   */
  void join(
      RemoteState remote, boolean initiator, Consumer<@Nullable NodeAddress> callback, long now) {
    var holder = context.knowsOthers() ? null : findNameHolder(remote);
    if (holder == null) {
      merge(remote, callback, now);
    } else if (isPeer(holder, remote)) {
      membership.onNameTaken(holder, initiator, now);
      callback.accept(holder.address());
    } else {
      membership.ignoreGossip();
      Verdict verdict =
          (alive, then) -> {
            if (alive) {
              membership.onNameTaken(holder, initiator, then);
              callback.accept(holder.address());
            } else {
              merge(remote, callback, then);
            }
          };
      new HolderCheck(holder.address(), verdict).begin(now);
    }
  }

  private void merge(RemoteState remote, Consumer<@Nullable NodeAddress> callback, long now) {
    membership.merge(remote, now);
    claim.onMerged(remote, now);
    callback.accept(null);
  }

  /** Pings a holder that the members go on listing, since it may have been slow at the join. */
  void checkAgain(NodeAddress holder, long now) {
    Verdict verdict =
        (alive, then) -> {
          if (alive && !context.left) {
            context.output.nameTaken(holder);
          }
        };
    new HolderCheck(holder, verdict).begin(now);
  }

  /** Returns the record of a living node with this node's name at another address, or null. */
  private @Nullable PushNodeState findNameHolder(RemoteState remote) {
    for (var node : remote.nodes()) {
      var state = PushPullChecks.state(node);
      if (context.isLocal(node.name()) && state != null && !state.deadOrLeft()) {
        var at = node.address();
        return at.sameEndpoint(context.localAddress) || context.hooks.isOwnAddress(at)
            ? null
            : node;
      }
    }
    return null;
  }

  /**
   * Whether the holder of the name is the only living node in the state, and so is the peer that
   * has just answered.
   */
  private static boolean isPeer(PushNodeState holder, RemoteState remote) {
    return remote.nodes().stream()
        .noneMatch(node ->
            PushPullChecks.state(node) == NodeState.ALIVE && !node.name().equals(holder.name()));
  }

  /** Ends a check whose ping has come back to this node: the other address is its own. */
  void onPing(Ping ping, long now) {
    if (!checksBySeqNo.isEmpty()
        && context.isLocal(ping.sourceNode())
        && context.localAddress.equals(ping.source())) {
      var inquiry = checksBySeqNo.get(ping.seqNo());
      if (inquiry != null) {
        inquiry.end(false, now);
      }
    }
  }

  @FunctionalInterface
  private interface Verdict {
    void reached(boolean holderIsAlive, long now);
  }

  /** Pings the holder of the name to find out whether it lives. */
  private final class HolderCheck {
    private final NodeAddress holder;
    private final Verdict verdict;
    private int unanswered;
    private boolean ended;

    private HolderCheck(NodeAddress holder, Verdict verdict) {
      this.holder = holder;
      this.verdict = verdict;
    }

    private void begin(long now) {
      for (int i = 0; i < PINGS; i++) {
        int seqNo = context.acks.nextSeqNo();
        checksBySeqNo.put(seqNo, this);
        context.acks.await(seqNo, now + timeoutNanos, ackHandler(seqNo));
        broadcasts.sendWithoutPiggyback(
            holder, context.localName, false, context.ping(seqNo, context.localName));
      }
    }

    private AckHandlers.AckHandler ackHandler(int seqNo) {
      return new AckHandlers.AckHandler() {
        @Override
        public void acked(byte @Nullable [] payload, long receivedNanos, long now) {
          checksBySeqNo.remove(seqNo);
          end(true, now);
        }

        @Override
        public void expired(long now) {
          checksBySeqNo.remove(seqNo);
          unanswered++;
          if (unanswered == PINGS) {
            end(false, now);
          }
        }
      };
    }

    private void end(boolean alive, long now) {
      if (ended) {
        return;
      }
      ended = true;
      verdict.reached(alive, now);
    }
  }
}
