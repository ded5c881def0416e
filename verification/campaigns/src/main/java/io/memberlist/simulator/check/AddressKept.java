package io.memberlist.simulator.check;

import org.jspecify.annotations.Nullable;

/** Checks that the address of an alive or suspect node never changes. */
public final class AddressKept implements Invariant {

  @Override
  public @Nullable String check(@Nullable NodeSnapshot before, NodeSnapshot after) {
    if (before == null || before.rows() == after.rows()) {
      return null;
    }
    for (var row : after.rows().values()) {
      var old = before.rows().get(row.info().name());
      if (old != null && old.isMember() && !old.info().address().equals(row.info().address())) {
        return after.name()
            + " moves the live "
            + row.info().name()
            + " from "
            + old.info().address()
            + " to "
            + row.info().address();
      }
    }
    return null;
  }
}
