package io.memberlist.cluster.internal.ownership;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Delays the takeover of keys when the set of instances changes, so that the previous owners have
 * time to give them up. Until the delay has passed, this instance owns only the keys that both the
 * old and the new assignment ({@link Division}) give it.
 */
final class Takeover {

  private record Former(Division division, long until) {}

  private final Supplier<String> local;
  private final Duration delay;
  private final Consumer<Duration> wakeUpAfter;
  private final ArrayDeque<Former> former = new ArrayDeque<>();
  private Division current = Division.NOBODY;
  private Share share = Share.NOTHING;

  Takeover(Supplier<String> local, Duration delay, Consumer<Duration> wakeUpAfter) {
    this.local = local;
    this.delay = delay;
    this.wakeUpAfter = wakeUpAfter;
  }

  /**
   * Applies {@code division}, the latest assignment of keys and shards to instances, and returns
   * what this instance owns now. Newly assigned keys and shards are included only after {@code
   * delay + lag}. While nothing changes, the same object is returned.
   *
   * @param dissent the names of the peers whose shard assignment differs from the local one,
   *     grouped by their assignment; a shard that such a peer assigns to itself is left out
   * @param lag how long it may take until the new assignment is sent to the peers
   */
  Share update(
      Division division, Map<ShardAssignment, Set<String>> dissent, long now, Duration lag) {
    if (division.names().isEmpty()) {
      former.clear();
    } else if (!division.names().equals(current.names())) {
      former.add(new Former(current, now + delay.plus(lag).toNanos()));
      wakeUpAfter.accept(delay.plus(lag));
    }
    current = division;
    former.removeIf(each -> now - each.until >= 0);
    var recent = new ArrayList<Division>();
    former.forEach(each -> recent.add(each.division));
    recent.add(current);
    if (!share.isBasedOn(recent, dissent)) {
      var next = new Share(local.get(), recent, dissent);
      share = next.isEmpty() ? Share.NOTHING : next;
    }
    return share;
  }
}
