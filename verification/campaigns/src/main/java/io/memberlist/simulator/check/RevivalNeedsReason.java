package io.memberlist.simulator.check;

import io.memberlist.NodeState;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a dead or left node becomes alive only with a newer incarnation, or at another
 * address that may reclaim its name.
 */
public final class RevivalNeedsReason implements Invariant {

  @Override
  public @Nullable String check(@Nullable NodeSnapshot before, NodeSnapshot after) {
    if (before == null || before.rows() == after.rows()) {
      return null;
    }
    for (var row : after.rows().values()) {
      var old = before.rows().get(row.info().name());
      if (old != null && !old.isMember() && row.isMember() && !allowed(old, row, after)) {
        return after.name()
            + " revives "
            + row.info().name()
            + ", "
            + old.state()
            + " with incarnation "
            + old.incarnation()
            + ", by "
            + row.incarnation();
      }
    }
    return null;
  }

  private static boolean allowed(Row old, Row row, NodeSnapshot after) {
    if (row.state() != NodeState.ALIVE) {
      return false;
    }
    boolean newer = Row.isNewer(row.incarnation(), old.incarnation());
    if (old.info().address().equals(row.info().address())) {
      return newer;
    }
    return old.state() == NodeState.LEFT ? newer : !after.reclaim().isZero();
  }
}
