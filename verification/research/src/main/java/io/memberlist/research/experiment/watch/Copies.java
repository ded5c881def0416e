package io.memberlist.research.experiment.watch;

import io.memberlist.internal.wire.Ack;
import io.memberlist.internal.wire.Alive;
import io.memberlist.internal.wire.Dead;
import io.memberlist.internal.wire.IndirectPing;
import io.memberlist.internal.wire.Message;
import io.memberlist.internal.wire.Nack;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.internal.wire.Ping;
import io.memberlist.internal.wire.Suspect;
import io.memberlist.internal.wire.User;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.network.NetworkObserver;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Counts how often each node sends each rumour (gossip message), separately for each start of the
 * node.
 *
 * <p>A suspect message attached to a ping of that suspect is ignored, because it does not come from
 * the gossip queue. A dead message that a node repeats after a stale alive message counts as a new
 * rumour (D33 in {@code docs/dev/protocol.md}).
 */
public final class Copies implements NetworkObserver {

  private record Rumour(
      int sender, int life, String kind, String about, int incarnation, int occasion) {}

  private record Told(int member, String about) {}

  /**
   * A period in which a node may answer stale alive messages about a member by repeating its dead
   * message once.
   */
  private record Occasion(int number, long since) {}

  private final SimCluster cluster;
  private final PacketReader reader = new PacketReader();
  private final Map<Rumour, Integer> sent = new HashMap<>();
  private final Map<Told, Occasion> occasions = new HashMap<>();
  private final List<Message> packet = new ArrayList<>();
  private final long intervalNanos;

  private Copies(SimCluster cluster) {
    this.cluster = cluster;
    intervalNanos = cluster.node(0).config().probeInterval().toNanos();
  }

  public static Copies of(SimCluster cluster) {
    var copies = new Copies(cluster);
    cluster.observe(copies);
    return copies;
  }

  /** Returns the most copies of one rumour that a node sent without restarting. */
  public int most() {
    return sent.values().stream().mapToInt(Integer::intValue).max().orElse(0);
  }

  /**
   * Returns the number of distinct gossip messages. Each counts once per sender, and again if the
   * sender resends it after a restart.
   */
  public int rumours() {
    return sent.size();
  }

  @Override
  public void packetSent(long now, int from, NodeAddress to, byte[] buffer, int length) {
    if (!opened(buffer, length) || buddy()) {
      return;
    }
    for (var message : packet) {
      var rumour = rumour(from, message);
      if (rumour != null) {
        sent.merge(rumour, 1, Integer::sum);
      }
    }
  }

  @Override
  public void packetDelivered(long now, int from, int to, byte[] buffer) {
    if (!opened(buffer, buffer.length)) {
      return;
    }
    for (var message : packet) {
      if (message instanceof Alive alive) {
        occasions.compute(new Told(to, alive.node()), (told, last) -> occasion(last, now));
      }
    }
  }

  /**
   * Returns {@code last} if it began less than a probe interval ago, otherwise a new period,
   * because a node repeats a member's dead message at most once per interval.
   */
  private Occasion occasion(@Nullable Occasion last, long now) {
    if (last == null) {
      return new Occasion(1, now);
    }
    return now - last.since < intervalNanos ? last : new Occasion(last.number + 1, now);
  }

  private boolean opened(byte[] buffer, int length) {
    packet.clear();
    if (!PacketReader.mayContainGossip(buffer)) {
      return false;
    }
    reader.read(buffer, length, packet::add);
    return true;
  }

  private boolean buddy() {
    return packet.size() == 2
        && packet.get(0) instanceof Ping ping
        && packet.get(1) instanceof Suspect suspect
        && suspect.node().equals(ping.node());
  }

  private @Nullable Rumour rumour(int sender, Message message) {
    int life = cluster.node(sender).lives();
    return switch (message) {
      case Alive alive -> new Rumour(sender, life, "alive", alive.node(), alive.incarnation(), 0);
      case Suspect suspect ->
          new Rumour(
              sender,
              life,
              "suspect by " + suspect.from(),
              suspect.node(),
              suspect.incarnation(),
              0);
      case Dead dead ->
          new Rumour(
              sender,
              life,
              "dead by " + dead.from(),
              dead.node(),
              dead.incarnation(),
              repetition(sender, dead));
      case Ping _, IndirectPing _, Ack _, Nack _, User _ -> null;
    };
  }

  private int repetition(int sender, Dead dead) {
    var occasion = occasions.get(new Told(sender, dead.node()));
    boolean own = dead.from().equals(cluster.node(sender).name());
    return own && occasion != null ? occasion.number : 0;
  }
}
