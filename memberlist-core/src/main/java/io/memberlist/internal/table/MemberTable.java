package io.memberlist.internal.table;

import io.memberlist.NodeState;
import io.memberlist.internal.table.MemberRecord.ProbeStats;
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

  private static final long LONG_AGO = Long.MAX_VALUE / 4;

  private final RandomGenerator random;
  private final Map<String, MemberRecord> byName = new HashMap<>();
  private final List<MemberRecord> probeOrder = new ArrayList<>();
  private final int[] counts = new int[NodeState.values().length];

  /** Others with the same address follow the record; null until somebody asks. */
  private @Nullable Map<NodeAddress, MemberRecord> byAddress;

  private int nextToProbe;
  private int numStreamOnly;
  private long version;
  private long membershipVersion;
  private @Nullable Object membershipToken;

  public MemberTable(RandomGenerator random) {
    this.random = random;
  }

  /** Number of records. */
  public int size() {
    return probeOrder.size();
  }

  /** Number of records in a state. */
  public int count(NodeState state) {
    return counts[state.ordinal()];
  }

  /** Number of Alive and Suspect records. */
  public int numMembers() {
    return count(NodeState.ALIVE) + count(NodeState.SUSPECT);
  }

  /** Number of members whose last probe only the stream answered. */
  public int numStreamOnly() {
    return numStreamOnly;
  }

  /** The record of that name, null if it is unknown. */
  public @Nullable MemberRecord find(String name) {
    return byName.get(name);
  }

  /** All records; not to be changed. */
  public List<MemberRecord> records() {
    return probeOrder;
  }

  /** Adds a Dead record with incarnation 0 at a random position. */
  public MemberRecord add(NodeInfo info, long now) {
    markChanged();
    var record = new MemberRecord(info, now - LONG_AGO);
    byName.put(info.name(), record);
    probeOrder.add(record);
    counts[record.state.ordinal()]++;
    int last = probeOrder.size() - 1;
    if (last > 0) {
      Collections.swap(probeOrder, last, random.nextInt(last));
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
    markChanged();
    for (var record : records) {
      setProbeStats(record, ProbeStats.NONE);
      counts[record.state.ordinal()]--;
      byName.remove(record.name());
    }
    probeOrder.removeIf(record -> !byName.containsKey(record.name()));
    byAddress = null;
  }

  /** Replaces what the node announces; of another address nothing was observed yet. */
  public void setInfo(MemberRecord record, NodeInfo info) {
    markChanged();
    boolean moved = !record.info.address().equals(info.address());
    record.info = info;
    if (moved) {
      byAddress = null;
      setProbeStats(record, ProbeStats.NONE);
    }
  }

  public void setIncarnation(MemberRecord record, int incarnation) {
    markChanged();
    record.incarnation = incarnation;
  }

  /** Sets the state and the instant of its change. */
  public void setState(MemberRecord record, NodeState state, long now) {
    markChanged();
    counts[record.state.ordinal()]--;
    counts[state.ordinal()]++;
    record.state = state;
    record.stateChangedAt = now;
    record.lastDeathNoticeAt = now - LONG_AGO;
    if (state.deadOrLeft() && record.probeStats.streamOnly()) {
      setProbeStats(record, record.probeStats.withLateAck());
    }
  }

  /** Replaces what probes have shown. */
  public void setProbeStats(MemberRecord record, ProbeStats stats) {
    if (stats != record.probeStats) {
      version++;
      numStreamOnly += (stats.streamOnly() ? 1 : 0) - (record.probeStats.streamOnly() ? 1 : 0);
      record.probeStats = stats;
    }
  }

  /** An Alive or Suspect record with this address under another name; null if there is none. */
  public @Nullable MemberRecord otherMemberAt(NodeAddress address, String name) {
    for (var record = firstAt(address); record != null; record = record.nextWithSameAddress) {
      if (record.isMember() && !record.name().equals(name)) {
        return record;
      }
    }
    return null;
  }

  /**
   * Who sends from there, in whichever form it announced an IPv4 address. Of several at one address
   * the one whose state is best; null if there is none.
   */
  public @Nullable MemberRecord senderAt(NodeAddress source) {
    var best = mostAlive(firstAt(source), null);
    return source.ip().length == 4 ? mostAlive(firstAt(source.mapped()), best) : best;
  }

  private static @Nullable MemberRecord mostAlive(
      @Nullable MemberRecord first, @Nullable MemberRecord other) {
    var best = other;
    for (var record = first; record != null; record = record.nextWithSameAddress) {
      if (best == null || record.state.compareTo(best.state) < 0) {
        best = record;
      }
    }
    return best;
  }

  private @Nullable MemberRecord firstAt(NodeAddress address) {
    var index = byAddress;
    if (index == null) {
      index = new HashMap<>();
      for (var record : probeOrder) {
        index(record, index);
      }
      byAddress = index;
    }
    return index.get(address);
  }

  private static void index(MemberRecord record, Map<NodeAddress, MemberRecord> index) {
    record.nextWithSameAddress = index.put(record.info.address(), record);
  }

  /** The next of this round that is wanted; null at its end. */
  public @Nullable MemberRecord nextToProbe(Predicate<MemberRecord> filter) {
    while (nextToProbe < probeOrder.size()) {
      var record = probeOrder.get(nextToProbe++);
      if (filter.test(record)) {
        return record;
      }
    }
    return null;
  }

  /** A new round, in another order. */
  public void beginRound() {
    if (probeOrder.size() > 2) {
      shuffle();
    }
    nextToProbe = 0;
  }

  /** Shuffles uniformly. */
  void shuffle() {
    markChanged();
    for (int i = probeOrder.size() - 1; i > 0; i--) {
      Collections.swap(probeOrder, i, random.nextInt(i + 1));
    }
  }

  /** Lets a member be probed next, and nobody else be left out or probed twice. */
  public void probeNext(MemberRecord record) {
    markChanged();
    nextToProbe = Math.min(nextToProbe, probeOrder.size());
    int from = probeOrder.indexOf(record);
    probeOrder.remove(from);
    if (from < nextToProbe) {
      nextToProbe--;
    }
    probeOrder.add(nextToProbe, record);
  }

  /** Up to {@code k} distinct records that are wanted, at random. */
  public List<MemberRecord> random(int k, Predicate<MemberRecord> filter) {
    var found = new ArrayList<MemberRecord>();
    if (probeOrder.size() < 3L * k) {
      var rest = new ArrayList<>(probeOrder);
      for (int left = rest.size(); left > 0 && found.size() < k; left--) {
        int drawn = random.nextInt(left);
        var record = rest.set(drawn, rest.get(left - 1));
        if (filter.test(record)) {
          found.add(record);
        }
      }
    } else {
      for (long tries = 3L * probeOrder.size(); tries > 0 && found.size() < k; tries--) {
        var record = probeOrder.get(random.nextInt(probeOrder.size()));
        if (filter.test(record) && !found.contains(record)) {
          found.add(record);
        }
      }
    }
    return found;
  }

  /** A view would show something else from now on. */
  public void markChanged() {
    version++;
    membershipVersion++;
    membershipToken = null;
  }

  /** Returns the number of changes, not counting the results of probes. */
  long membershipVersion() {
    return membershipVersion;
  }

  /** The same object for as long as only the results of probes change. */
  Object membershipToken() {
    if (membershipToken == null) {
      membershipToken = new Object();
    }
    return membershipToken;
  }

  /** Grows with every change that a view would show. */
  public long version() {
    return version;
  }
}
