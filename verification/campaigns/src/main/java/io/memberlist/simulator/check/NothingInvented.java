package io.memberlist.simulator.check;

import io.memberlist.NodeState;
import io.memberlist.internal.table.NodeInfo;
import io.memberlist.internal.wire.NodeAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks that every alive record matches an announcement of that node in incarnation, address,
 * metadata and versions, and that a node never reuses an incarnation for different data until it
 * restarts. This holds only if corrupted packets are detected.
 */
public final class NothingInvented implements Invariant {

  private record Announced(int session, NodeInfo info) {}

  private record Key(String name, int incarnation) {}

  private final Map<Key, List<Announced>> announced = new HashMap<>();

  @Override
  public @Nullable String check(@Nullable NodeSnapshot before, NodeSnapshot after) {
    if (before != null && before.rows() == after.rows()) {
      return null;
    }
    var violation = recordOwnAnnouncement(after);
    if (violation != null) {
      return violation;
    }
    for (var row : after.rows().values()) {
      if (row.state() == NodeState.ALIVE && changed(before, row) && !wasAnnounced(row)) {
        return after.name()
            + " knows "
            + row.info().name()
            + " with incarnation "
            + row.incarnation()
            + " in a way it never announced: "
            + row.info().address();
      }
    }
    return null;
  }

  private @Nullable String recordOwnAnnouncement(NodeSnapshot after) {
    var self = after.rows().get(after.name());
    if (self == null || self.state() != NodeState.ALIVE) {
      return null;
    }
    var all =
        announced.computeIfAbsent(
            new Key(after.name(), self.incarnation()), key -> new ArrayList<>(1));
    for (var other : all) {
      if (other.session == after.life()) {
        return same(other.info, self.info())
            ? null
            : after.name()
                + " announces two different things with incarnation "
                + self.incarnation();
      }
    }
    all.add(new Announced(after.life(), self.info()));
    return null;
  }

  private static boolean changed(@Nullable NodeSnapshot before, Row row) {
    return before == null || !row.equals(before.rows().get(row.info().name()));
  }

  private boolean wasAnnounced(Row row) {
    for (var each :
        announced.getOrDefault(new Key(row.info().name(), row.incarnation()), List.of())) {
      if (same(each.info, row.info())) {
        return true;
      }
    }
    return false;
  }

  private static boolean same(NodeInfo one, NodeInfo other) {
    NodeAddress address = one.address();
    return address.equals(other.address())
        && Arrays.equals(orEmpty(one.meta()), orEmpty(other.meta()))
        && Arrays.equals(one.versions(), other.versions());
  }

  private static byte[] orEmpty(byte @Nullable [] bytes) {
    return bytes == null ? new byte[0] : bytes;
  }
}
