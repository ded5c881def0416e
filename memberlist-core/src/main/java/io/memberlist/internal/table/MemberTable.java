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

/**
 * The records of all known nodes, in probe order. Only the protocol thread uses the table.
 *
 * <p>As in SWIM, probing walks the list round-robin and reshuffles it after each round, which
 * bounds the time until a failed member is probed. A new record is inserted at a random position.
 *
 * <p>Every change that other threads could see increments {@link #version()}, so that a new {@link
 * MembershipView} is published only when needed. The index by address is built on first use and
 * discarded when an address changes or a record is removed, both of which are rare.
 */
public final class MemberTable {

  private static final long LONG_AGO = Long.MAX_VALUE / 4;

  private final RandomGenerator random;
  private final Map<String, MemberRecord> byName = new HashMap<>();
  private final List<MemberRecord> probeOrder = new ArrayList<>();
  private final int[] counts = new int[NodeState.values().length];

  /** Maps an address to the head of its chain of records. Null until the next lookup. */
  private @Nullable Map<NodeAddress, MemberRecord> byAddress;

  private int nextToProbe;
  private int numStreamOnly;
  private long version;
  private long membershipVersion;
  private @Nullable Object membershipToken;

  public MemberTable(RandomGenerator random) {
    this.random = random;
  }

  /** Returns the number of records, including dead and left nodes. */
  public int size() {
    return probeOrder.size();
  }

  public int count(NodeState state) {
    return counts[state.ordinal()];
  }

  /** Returns the number of alive and suspect nodes. */
  public int numMembers() {
    return count(NodeState.ALIVE) + count(NodeState.SUSPECT);
  }

  /** Returns the number of members that answered their last probe only over TCP. */
  public int numStreamOnly() {
    return numStreamOnly;
  }

  public @Nullable MemberRecord find(String name) {
    return byName.get(name);
  }

  /** Returns the table's own list, which the caller must not modify. */
  public List<MemberRecord> records() {
    return probeOrder;
  }

  /** Adds a dead record with incarnation 0 at a random position in the probe order. */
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

  /** Replaces the announced data. A new address resets the probe stats of the old one. */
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

  public void setProbeStats(MemberRecord record, ProbeStats stats) {
    if (stats != record.probeStats) {
      version++;
      numStreamOnly += (stats.streamOnly() ? 1 : 0) - (record.probeStats.streamOnly() ? 1 : 0);
      record.probeStats = stats;
    }
  }

  /** Returns an alive or suspect node that has this address but another name, or null. */
  public @Nullable MemberRecord otherMemberAt(NodeAddress address, String name) {
    for (var record = firstAt(address); record != null; record = record.nextWithSameAddress) {
      if (record.isMember() && !record.name().equals(name)) {
        return record;
      }
    }
    return null;
  }

  /**
   * Returns the record of a packet's sender, or null. An IPv4 source matches both its 4-byte and
   * its 16-byte form. If several records share the address, alive is preferred to suspect, suspect
   * to dead, and dead to left.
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

  /** Returns the round's next record that passes the filter, or null at the end of the round. */
  public @Nullable MemberRecord nextToProbe(Predicate<MemberRecord> filter) {
    while (nextToProbe < probeOrder.size()) {
      var record = probeOrder.get(nextToProbe++);
      if (filter.test(record)) {
        return record;
      }
    }
    return null;
  }

  /** Starts a new probe round in a new random order. */
  public void beginRound() {
    if (probeOrder.size() > 2) {
      markChanged();
      Collections.shuffle(probeOrder, random);
    }
    nextToProbe = 0;
  }

  /** Moves a record to the front of the round, without skipping or repeating any other. */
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

  /**
   * Picks up to {@code k} distinct random records that pass the filter. A small table is searched
   * exhaustively. A large one is sampled a bounded number of times, so a match can be missed.
   */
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

  /** Marks published views as outdated. Callers use it for state that the table does not hold. */
  public void markChanged() {
    version++;
    membershipVersion++;
    membershipToken = null;
  }

  /** Returns the number of changes, not counting the results of probes. */
  public long membershipVersion() {
    return membershipVersion;
  }

  /** Returns a token that stays identical while nothing but probe stats changes. */
  Object membershipToken() {
    if (membershipToken == null) {
      membershipToken = new Object();
    }
    return membershipToken;
  }

  /** Returns a number that grows with every change that a view would show. */
  public long version() {
    return version;
  }
}
