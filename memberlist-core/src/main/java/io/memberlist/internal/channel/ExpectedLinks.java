package io.memberlist.internal.channel;

import io.memberlist.Node;
import io.memberlist.NodeState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Waits for the first frame of links that other members have announced to this node. */
final class ExpectedLinks {

  /** A link beyond this many is given up at once, which reports its gap. */
  static final int MAX_LINKS = 1024;

  /** Time is counted in ticks, which stand still while this node pauses. */
  private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  /** A sender that is still listed may be slow, or may have been restarted without a verdict. */
  private static final int MAX_TICKS = 40;

  /** A sender that lives, though it has left or was taken for dead, tries twice a second. */
  private static final int MAX_TICKS_IF_GONE = 4;

  private static final class Expected {
    final LinkReport link;
    int ticks;
    int ticksGone;

    Expected(LinkReport link) {
      this.link = link;
    }
  }

  private final ChannelHost host;
  private final Predicate<LinkReport> arrived;
  private final Consumer<LinkReport> givenUp;
  private final Map<LinkReport.Key, Expected> expected = new LinkedHashMap<>();
  private boolean ticking;

  ExpectedLinks(ChannelHost host, Predicate<LinkReport> arrived, Consumer<LinkReport> givenUp) {
    this.host = host;
    this.arrived = arrived;
    this.givenUp = givenUp;
  }

  void add(LinkReport link) {
    boolean room;
    synchronized (this) {
      room = expected.size() < MAX_LINKS || expected.containsKey(link.key());
      if (room) {
        expected.putIfAbsent(link.key(), new Expected(link));
      }
    }
    if (room) {
      keepTicking();
    } else {
      givenUp.accept(link);
    }
  }

  private void keepTicking() {
    boolean start;
    synchronized (this) {
      start = !ticking && !expected.isEmpty();
      ticking |= start;
    }
    if (start) {
      host.scheduleAt(host.uptime() + TICK_NANOS, this::tick);
    }
  }

  private void tick() {
    var overdue = new ArrayList<LinkReport>();
    synchronized (this) {
      ticking = false;
      expected.values().removeIf(each -> arrived.test(each.link));
      expected.values().removeIf(each -> isOverdue(each) && overdue.add(each.link));
    }
    overdue.forEach(givenUp);
    keepTicking();
  }

  private boolean isOverdue(Expected each) {
    var state = host.node(each.link.sender()).map(Node::state).orElse(NodeState.DEAD);
    boolean gone = state == NodeState.DEAD || state == NodeState.LEFT;
    each.ticksGone = gone ? each.ticksGone + 1 : 0;
    return ++each.ticks >= MAX_TICKS || each.ticksGone >= MAX_TICKS_IF_GONE;
  }
}
