package io.memberlist.spring.internal.actuate;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.memberlist.Keyring;
import io.memberlist.Memberlist;
import io.memberlist.NodeState;
import io.memberlist.Problem;
import io.memberlist.cluster.ManagedOwnership;
import io.memberlist.spring.cluster.MemberlistCoordinator;
import io.memberlist.spring.internal.node.events.MemberlistEventPublisher;
import io.memberlist.spring.internal.node.join.JoinStatus;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * The response of {@code GET /actuator/memberlist}. Absent values are omitted; times and durations
 * are ISO-8601 strings.
 *
 * @param status {@code STOPPED}, {@code RUNNING} or {@code LEFT}
 * @param local name of the local node
 * @param cluster a summary of the cluster
 * @param coordinator name of the coordinator, null if there is none
 * @param join the join status
 * @param queues the queue sizes; null if the node is stopped
 * @param members nodes in any state, the local node first and the rest by name
 * @param missing the last known state of failed members that have not returned, been forgotten or
 *     expired, oldest failure first; null if there are none
 * @param problems the problems that the node or the starter has detected; null if there are none
 * @param ownership how keys and shards are divided; null if the application does not use that
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record MemberlistDescriptor(
    String status,
    String local,
    Cluster cluster,
    @Nullable String coordinator,
    Join join,
    @Nullable Queues queues,
    List<MemberDescriptor> members,
    @Nullable List<MemberDescriptor> missing,
    @Nullable List<Trouble> problems,
    @Nullable OwnershipDescriptor ownership)
    implements OperationResponseBody {

  /** Creates a descriptor of an application that does not use ownership. */
  public MemberlistDescriptor(
      String status,
      String local,
      Cluster cluster,
      @Nullable String coordinator,
      Join join,
      @Nullable Queues queues,
      List<MemberDescriptor> members,
      @Nullable List<MemberDescriptor> missing,
      @Nullable List<Trouble> problems) {
    this(status, local, cluster, coordinator, join, queues, members, missing, problems, null);
  }

  /** Creates a descriptor with no missing members and no problems. */
  public MemberlistDescriptor(
      String status,
      String local,
      Cluster cluster,
      @Nullable String coordinator,
      Join join,
      @Nullable Queues queues,
      List<MemberDescriptor> members) {
    this(status, local, cluster, coordinator, join, queues, members, null, null);
  }

  /**
   * A problem that the node or one of the starter's features has detected.
   *
   * @param code the machine-readable kind of problem
   * @param text a description and remedy
   * @param since instant when it began
   */
  public record Trouble(String code, String text, String since) {}

  /**
   * A summary of the cluster.
   *
   * @param label the cluster's label; null if there is none
   * @param encryption the encryption status
   * @param protocolVersion the protocol version in use
   * @param healthScore local health, 0 is healthy; null if the node is stopped
   * @param size alive and suspect members; null if the node is stopped
   * @param states the number of known nodes in each state; null if the node is stopped
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Cluster(
      @Nullable String label,
      Encryption encryption,
      int protocolVersion,
      @Nullable Integer healthScore,
      @Nullable Integer size,
      @Nullable States states) {}

  /**
   * The encryption status.
   *
   * @param enabled whether there is a key
   * @param keys the number of keys
   */
  public record Encryption(boolean enabled, int keys) {}

  /** The number of known nodes in each state. */
  public record States(int alive, int suspect, int dead, int left) {}

  /**
   * The join status.
   *
   * @param seeds the configured seeds
   * @param joined whether an attempt succeeded or there is another member
   * @param attempts the number of the starter's attempts since the node last started
   * @param lastSuccess when an attempt last succeeded
   * @param lastFailure the last attempt that failed
   * @param nextAttempt when the next retry is due, if one is scheduled
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Join(
      List<String> seeds,
      boolean joined,
      int attempts,
      @Nullable String lastSuccess,
      @Nullable Failure lastFailure,
      @Nullable String nextAttempt) {}

  /**
   * A failed join attempt.
   *
   * @param at when it failed
   * @param failures the failure reason for each seed
   */
  public record Failure(String at, Map<String, String> failures) {}

  /**
   * The number of entries in each queue.
   *
   * @param broadcasts gossip messages to propagate
   * @param handoff entries waiting for the protocol thread
   * @param messages user messages
   * @param callbacks events waiting for delegates
   * @param events application events
   */
  public record Queues(int broadcasts, int handoff, int messages, int callbacks, int events) {}

  /**
   * Describes the cluster from a snapshot, without blocking.
   *
   * @param seeds the configured seeds
   * @param publishers the publishers of application events
   * @param coordinator the coordinator bean, or null if the application has none
   * @param ownership null if it is not used
   */
  static MemberlistDescriptor of(
      Memberlist memberlist,
      JoinStatus join,
      List<String> seeds,
      List<MemberlistEventPublisher> publishers,
      List<Problem> featureProblems,
      @Nullable MemberlistCoordinator coordinator,
      @Nullable ManagedOwnership ownership) {
    var members = MemberDescriptor.all(memberlist, EnumSet.allOf(NodeState.class));
    var missing =
        memberlist.missing().stream().map(node -> MemberDescriptor.of(node, memberlist)).toList();
    var problems =
        Stream.of(
                memberlist.problems().stream(),
                publishers.stream().flatMap(each -> each.problems().stream()),
                featureProblems.stream())
            .flatMap(each -> each)
            .map(each ->
                new Trouble(each.code().name(), each.text(), IsoInstants.format(each.since())))
            .toList();
    boolean running = memberlist.status() != Memberlist.Status.STOPPED && !members.isEmpty();
    return new MemberlistDescriptor(
        (running ? memberlist.status() : Memberlist.Status.STOPPED).name(),
        memberlist.config().name(),
        cluster(memberlist, running ? states(members) : null),
        running && coordinator != null ? coordinator.peek().orElse(null) : null,
        join(memberlist, join, seeds),
        running ? queues(memberlist, publishers) : null,
        running ? members : List.of(),
        running && !missing.isEmpty() ? missing : null,
        problems.isEmpty() ? null : problems,
        ownership == null ? null : OwnershipDescriptor.of(ownership));
  }

  private static States states(List<MemberDescriptor> members) {
    var counts = new int[NodeState.values().length];
    members.forEach(member -> counts[NodeState.valueOf(member.state()).ordinal()]++);
    return new States(
        counts[NodeState.ALIVE.ordinal()],
        counts[NodeState.SUSPECT.ordinal()],
        counts[NodeState.DEAD.ordinal()],
        counts[NodeState.LEFT.ordinal()]);
  }

  private static Cluster cluster(Memberlist memberlist, @Nullable States states) {
    var config = memberlist.config();
    int keys = memberlist.keyring().map(Keyring::size).orElse(0);
    return new Cluster(
        config.label().isEmpty() ? null : config.label(),
        new Encryption(keys > 0, keys),
        config.protocolVersion(),
        states == null ? null : memberlist.healthScore(),
        states == null ? null : states.alive() + states.suspect(),
        states);
  }

  private static Join join(Memberlist memberlist, JoinStatus status, List<String> seeds) {
    var failedAt = status.lastFailure();
    return new Join(
        seeds,
        status.joined() || memberlist.numMembers() > 1,
        status.attempts(),
        IsoInstants.formatOrNull(status.lastSuccess()),
        failedAt == null ? null : new Failure(IsoInstants.format(failedAt), status.failures()),
        IsoInstants.formatOrNull(status.nextAttempt()));
  }

  private static Queues queues(Memberlist memberlist, List<MemberlistEventPublisher> publishers) {
    var sizes = memberlist.queues();
    return new Queues(
        sizes.broadcasts(),
        sizes.handoff(),
        sizes.messages(),
        sizes.callbacks(),
        publishers.stream().mapToInt(MemberlistEventPublisher::pending).sum());
  }
}
