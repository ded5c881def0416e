package io.memberlist.internal.core;

import io.memberlist.NodeState;
import io.memberlist.internal.log.LogEvent;
import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.internal.table.PushPullChecks;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.internal.wire.RemoteState;
import java.time.Duration;
import java.util.function.ObjLongConsumer;

/**
 * Repeats the push/pull of a node that has joined while its name is still reserved for another
 * address ({@code join.resync}, §9.9). Peers ignore such a node, and once the name is free, nothing
 * else would remind them of it before the periodic push/pull. They alone decide when it is free.
 */
final class NameClaim {

  private static final long INTERVAL_NANOS = Duration.ofSeconds(2).toNanos();

  /** The limit for one run of the node, so that a conflict with a living member is not kept up. */
  private static final int MAX_ROUNDS = 60;

  /**
   * The rounds that follow each sight of the reservation. One peer that lists this node proves
   * little: it may have heard of the death earlier than the others, or never.
   */
  private static final int ROUNDS_AFTER_RESERVATION = 6;

  /** After so many rounds in a row that show a living holder of the name, it is pinged. */
  private static final int ROUNDS_BEFORE_HOLDER_CHECK = 3;

  private final ProtocolContext context;
  private final Membership membership;
  private final PushPullScheduler pushPulls;
  private final ObjLongConsumer<NodeAddress> checkHolder;
  private int rounds;
  private int roundsWithHolder;
  private int roundsLeft;
  private boolean listed;

  NameClaim(
      ProtocolContext context,
      Membership membership,
      PushPullScheduler pushPulls,
      ObjLongConsumer<NodeAddress> checkHolder) {
    this.checkHolder = checkHolder;
    this.context = context;
    this.membership = membership;
    this.pushPulls = pushPulls;
  }

  /** Looks at the record that a peer has for this node's name, after its state was merged. */
  void onMerged(RemoteState remote, long now) {
    boolean mayBegin = remote.join() && context.config.join().resync() && rounds < MAX_ROUNDS;
    if (roundsLeft == 0 && !mayBegin) {
      return;
    }
    for (var node : remote.nodes()) {
      if (!context.isLocal(node.name()) || PushPullChecks.state(node) == NodeState.LEFT) {
        continue;
      }
      listed = node.address().sameEndpoint(context.localAddress);
      if (listed || PushPullChecks.state(node) != NodeState.ALIVE) {
        roundsWithHolder = 0;
      } else if (roundsWithHolder >= ROUNDS_BEFORE_HOLDER_CHECK) {
        checkHolder.accept(node.address(), now);
      }
      if (!listed) {
        if (roundsLeft == 0) {
          log(
              Level.INFO,
              "may still be reserved for "
                  + node.address()
                  + "; this node keeps asking the members to list it");
          context.timers.schedule(now + INTERVAL_NANOS, this::round);
        }
        roundsLeft = ROUNDS_AFTER_RESERVATION;
      } else if (roundsLeft > 0) {
        // Members that have refused the last rumour hear it again only with a higher incarnation.
        membership.announce(context.localRecord.info().meta(), null, now);
      }
      return;
    }
  }

  private void round(long now) {
    if (context.left || rounds == MAX_ROUNDS) {
      roundsLeft = 0;
      if (!listed && !context.left) {
        log(
            Level.WARN,
            "is not free after two minutes, so members still do not list this node. "
                + "If another node has it, "
                + ChangeNotifier.REMEDY);
      }
      return;
    }
    rounds++;
    roundsWithHolder++;
    if (--roundsLeft > 0) {
      context.timers.schedule(now + INTERVAL_NANOS, this::round);
    }
    var peer = pushPulls.anyPeer();
    if (peer != null) {
      pushPulls.pushPull(peer, (result, end) -> {});
    }
  }

  private void log(Level level, String text) {
    context.output.log(new LogEvent(level, "state", "The name " + context.localName + " " + text));
  }
}
