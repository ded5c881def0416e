package io.memberlist.simulator.check;

import org.jspecify.annotations.Nullable;

/**
 * Checks that a record's incarnation never decreases, unless the record was pruned in between or
 * its address changed.
 */
public final class IncarnationNeverFalls implements Invariant {

  @Override
  public @Nullable String check(@Nullable NodeSnapshot before, NodeSnapshot after) {
    if (before == null || before.rows() == after.rows()) {
      return null;
    }
    for (var row : after.rows().values()) {
      var old = before.rows().get(row.info().name());
      if (old != null
          && Row.isNewer(old.incarnation(), row.incarnation())
          && old.info().address().equals(row.info().address())) {
        return after.name()
            + " lowers the incarnation of "
            + row.info().name()
            + " from "
            + old.incarnation()
            + " to "
            + row.incarnation();
      }
    }
    return null;
  }
}
