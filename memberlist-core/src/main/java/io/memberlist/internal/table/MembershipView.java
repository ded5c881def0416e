package io.memberlist.internal.table;

import static java.util.stream.Collectors.toUnmodifiableList;

import io.memberlist.Node;
import io.memberlist.NodeDetails;
import io.memberlist.NodeState;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.internal.wire.PushNodeState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The member table at one moment: immutable, safe to share; public records are made when first
 * asked for.
 */
public final class MembershipView {

  /**
   * What a view shows of a suspicion.
   *
   * @param accusers in order of their accusations
   * @param deadline when the accused will be declared dead
   */
  public record SuspicionView(List<String> accusers, long deadline) {}

  private static final byte[] ZERO_VERSIONS = new byte[NodeInfo.VERSIONS_LENGTH];

  private final List<MemberRecord> records;
  private final Map<String, SuspicionView> suspicions;
  private final @Nullable List<Node> missing;
  private final String localName;
  private final boolean localRecordExpired;
  private final int healthScore;
  private final int numMembers;
  private final int othersAlive;
  private final LongFunction<Instant> clock;
  private final List<Node> members;
  private final long membershipVersion;
  private volatile @Nullable List<Node> allNodes;

  /**
   * Copies the records of a table.
   *
   * @param missing members that are remembered beyond their records; null if none can be
   * @param localRecordExpired whether the own record is not to be sent any more
   */
  public MembershipView(
      MemberTable table,
      Map<String, SuspicionView> suspicions,
      @Nullable List<Node> missing,
      String localName,
      boolean localRecordExpired,
      int healthScore,
      LongFunction<Instant> clock) {
    this.records = table.records().stream().map(MemberRecord::copy).toList();
    this.suspicions = suspicions;
    this.missing = missing;
    this.localName = localName;
    this.localRecordExpired = localRecordExpired;
    this.healthScore = healthScore;
    this.clock = clock;
    var local = table.find(localName);
    numMembers = table.numMembers();
    membershipVersion = table.membershipVersion();
    othersAlive = local != null && local.isMember() ? numMembers - 1 : numMembers;
    this.members = new MemberSnapshot(table.membershipToken(), () -> nodes(MemberRecord::isMember));
  }

  /** A view of nothing. */
  public static MembershipView empty() {
    return new MembershipView(
        new MemberTable(() -> 0), Map.of(), null, "", false, 0, Instant::ofEpochMilli);
  }

  /** Alive and suspect nodes, the own one included, in table order. */
  public List<Node> members() {
    return members;
  }

  /** Returns the number of changes that the table had seen, not counting the results of probes. */
  public long membershipVersion() {
    return membershipVersion;
  }

  /** All records, in table order. */
  public List<Node> allNodes() {
    var list = allNodes;
    if (list == null) {
      list = nodes(record -> true);
      allNodes = list;
    }
    return list;
  }

  private List<Node> nodes(Predicate<MemberRecord> filter) {
    return records.stream()
        .filter(filter)
        .map(record -> record.toNode(clock))
        .collect(toUnmodifiableList());
  }

  /** Members that failed and are missed since, the longest missing first. */
  public List<Node> missing() {
    return missing != null ? missing : nodes(record -> record.state == NodeState.DEAD);
  }

  /** Number of {@link #members()}. */
  public int numMembers() {
    return numMembers;
  }

  /** Number of alive and suspect members other than the own node. */
  public int othersAlive() {
    return othersAlive;
  }

  /** The record of that name. */
  public Optional<Node> node(String name) {
    return find(name).map(record -> record.toNode(clock));
  }

  private Optional<MemberRecord> find(String name) {
    return records.stream().filter(record -> record.name().equals(name)).findFirst();
  }

  /** What was observed of the node of that name. */
  public Optional<NodeDetails> details(String name) {
    return find(name).map(this::details);
  }

  private NodeDetails details(MemberRecord record) {
    var suspicion = suspicions.get(record.name());
    var stats = record.probeStats;
    return new NodeDetails(
        record.toNode(clock),
        stats.rttNanos() == 0 ? null : clock.apply(stats.lastAckAt()),
        stats.failedProbes(),
        stats.streamOnly(),
        suspicion == null ? List.of() : suspicion.accusers(),
        suspicion == null ? null : clock.apply(suspicion.deadline()));
  }

  /**
   * The own node, also when its record is too old to be sent.
   *
   * @throws IllegalStateException in a view of nothing
   */
  public Node local() {
    return node(localName).orElseThrow(() -> new IllegalStateException("there is no own node"));
  }

  /** Local health, 0 is healthy. */
  public int healthScore() {
    return healthScore;
  }

  /** Records for a push/pull. */
  public List<PushNodeState> records() {
    return records.stream()
        .filter(record -> !localRecordExpired || !record.name().equals(localName))
        .map(MembershipView::toPushNodeState)
        .toList();
  }

  private static PushNodeState toPushNodeState(MemberRecord record) {
    var info = record.info;
    var versions = info.versions().length == 0 ? ZERO_VERSIONS : info.versions();
    int state = record.state.ordinal();
    return new PushNodeState(
        info.name(), info.address(), info.meta(), record.incarnation, state, versions);
  }

  /** Whether an alive or suspect record has the address. */
  public boolean hasMemberAt(NodeAddress address) {
    return records.stream()
        .anyMatch(record -> record.isMember() && record.info.address().sameEndpoint(address));
  }
}
