package io.memberlist.internal.table;

import io.memberlist.NodeState;
import io.memberlist.internal.table.MemberRecord.Observed;
import io.memberlist.internal.wire.NodeAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** All records, in the order in which members are probed. */
public final class MemberTable {

  private static final long NEVER = Long.MAX_VALUE / 4;

  private final RandomGenerator random;
  private final Map<String, MemberRecord> byName = new HashMap<>();
  private final List<MemberRecord> order = new ArrayList<>();
  private final int[] counts = new int[NodeState.values().length];

  /** Others with the same address follow the record; null until somebody asks. */
  private @Nullable Map<NodeAddress, MemberRecord> byAddress;

  private int nextToProbe;
  private int streamOnly;
  private long version;
  private @Nullable Object edition;

  public MemberTable(RandomGenerator random) {
    this.random = random;
  }

  /** Number of records. */
  public int size() {
    return order.size();
  }

  /** Number of records in a state. */
  public int count(NodeState state) {
    return counts[state.ordinal()];
  }

  /** Number of Alive and Suspect records. */
  public int members() {
    return count(NodeState.ALIVE) + count(NodeState.SUSPECT);
  }

  /** Number of members whose last probe only the stream answered. */
  public int streamOnly() {
    return streamOnly;
  }

  /** The record of that name, null if it is unknown. */
  public @Nullable MemberRecord find(String name) {
    return byName.get(name);
  }

  /** All records; not to be changed. */
  public List<MemberRecord> records() {
    return order;
  }

  /** Adds a Dead record with incarnation 0 at a random position. */
  public MemberRecord add(NodeInfo info, long now) {
    changed();
    var record = new MemberRecord(info, now - NEVER);
    byName.put(info.name(), record);
    order.add(record);
    counts[record.state.ordinal()]++;
    int last = order.size() - 1;
    if (last > 0) {
      Collections.swap(order, last, random.nextInt(last));
    }
    if (byAddress != null) {
      index(record, byAddress);
    }
    return record;
  }

  public void remove(Collection<MemberRecord> records) {
    if (records.isEmpty()) {
      return;
    }
    changed();
    for (var record : records) {
      observe(record, Observed.NOTHING);
      counts[record.state.ordinal()]--;
      byName.remove(record.name());
    }
    order.removeIf(record -> !byName.containsKey(record.name()));
    byAddress = null;
  }

  /** Replaces what the node announces; of another address nothing was observed yet. */
  public void setInfo(MemberRecord record, NodeInfo info) {
    changed();
    boolean moved = !record.info.address().equals(info.address());
    record.info = info;
    if (moved) {
      byAddress = null;
      observe(record, Observed.NOTHING);
    }
  }

  public void setIncarnation(MemberRecord record, int incarnation) {
    changed();
    record.incarnation = incarnation;
  }

  /** Sets the state and the instant of its change. */
  public void setState(MemberRecord record, NodeState state, long now) {
    changed();
    counts[record.state.ordinal()]--;
    counts[state.ordinal()]++;
    record.state = state;
    record.since = now;
    record.toldAt = now - NEVER;
    if (state.deadOrLeft() && record.observed.streamOnly()) {
      observe(record, record.observed.answered());
    }
  }

  /** Replaces what probes have shown. */
  public void observe(MemberRecord record, Observed observed) {
    if (observed != record.observed) {
      version++;
      streamOnly += (observed.streamOnly() ? 1 : 0) - (record.observed.streamOnly() ? 1 : 0);
      record.observed = observed;
    }
  }

  /** An Alive or Suspect record with this address under another name; null if there is none. */
  public @Nullable MemberRecord otherMemberAt(NodeAddress address, String name) {
    for (var at = firstAt(address); at != null; at = at.sameAddress) {
      if (at.isMember() && !at.name().equals(name)) {
        return at;
      }
    }
    return null;
  }

  /**
   * Who sends from there, in whichever form it announced an IPv4 address. Of several at one address
   * the one whose state is best; null if there is none.
   */
  public @Nullable MemberRecord senderAt(NodeAddress source) {
    var best = best(firstAt(source), null);
    return source.ip().length == 4 ? best(firstAt(source.mapped()), best) : best;
  }

  private static @Nullable MemberRecord best(
      @Nullable MemberRecord first, @Nullable MemberRecord other) {
    var best = other;
    for (var at = first; at != null; at = at.sameAddress) {
      if (best == null || at.state.compareTo(best.state) < 0) {
        best = at;
      }
    }
    return best;
  }

  private @Nullable MemberRecord firstAt(NodeAddress address) {
    var index = byAddress;
    if (index == null) {
      index = new HashMap<>();
      for (var record : order) {
        index(record, index);
      }
      byAddress = index;
    }
    return index.get(address);
  }

  private static void index(MemberRecord record, Map<NodeAddress, MemberRecord> index) {
    record.sameAddress = index.put(record.info.address(), record);
  }

  /** The next of this round that is wanted; null at its end. */
  public @Nullable MemberRecord nextToProbe(Predicate<MemberRecord> wanted) {
    while (nextToProbe < order.size()) {
      var record = order.get(nextToProbe++);
      if (wanted.test(record)) {
        return record;
      }
    }
    return null;
  }

  /** A new round, in another order. */
  public void beginRound() {
    if (order.size() > 2) {
      shuffle();
    }
    nextToProbe = 0;
  }

  /** Shuffles uniformly. */
  void shuffle() {
    changed();
    for (int i = order.size() - 1; i > 0; i--) {
      Collections.swap(order, i, random.nextInt(i + 1));
    }
  }

  /** Lets a member be probed next, and nobody else be left out or probed twice. */
  public void probeSoon(MemberRecord record) {
    changed();
    nextToProbe = Math.min(nextToProbe, order.size());
    int from = order.indexOf(record);
    order.remove(from);
    if (from < nextToProbe) {
      nextToProbe--;
    }
    order.add(nextToProbe, record);
  }

  /** Up to {@code k} distinct records that are wanted, at random. */
  public List<MemberRecord> random(int k, Predicate<MemberRecord> wanted) {
    var found = new ArrayList<MemberRecord>();
    if (order.size() < 3L * k) {
      var rest = new ArrayList<>(order);
      for (int left = rest.size(); left > 0 && found.size() < k; left--) {
        int drawn = random.nextInt(left);
        var record = rest.set(drawn, rest.get(left - 1));
        if (wanted.test(record)) {
          found.add(record);
        }
      }
    } else {
      for (long tries = 3L * order.size(); tries > 0 && found.size() < k; tries--) {
        var record = order.get(random.nextInt(order.size()));
        if (wanted.test(record) && !found.contains(record)) {
          found.add(record);
        }
      }
    }
    return found;
  }

  /** A view would show something else from now on. */
  public void changed() {
    version++;
    edition = null;
  }

  /** The same object for as long as only the results of probes change. */
  Object edition() {
    if (edition == null) {
      edition = new Object();
    }
    return edition;
  }

  /** Grows with every change that a view would show. */
  public long version() {
    return version;
  }
}
