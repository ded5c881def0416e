package io.memberlist.spring.autoconfigure.health;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.Problem;
import io.memberlist.spring.autoconfigure.JoinBoard;
import io.memberlist.spring.autoconfigure.MemberlistProperties;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;

/**
 * Reports whether the node is a member of a large enough cluster. It reads a snapshot and never
 * blocks.
 */
final class MemberlistHealthIndicator extends AbstractHealthIndicator {

  private final Memberlist memberlist;
  private final MemberlistProperties.Health settings;
  private final JoinBoard board;
  private final Supplier<List<Problem>> listenerProblems;
  private final InstantSource clock;

  /** The start time of the node for which the membership has settled, or null if it never has. */
  private volatile @Nullable Instant settledStart;

  MemberlistHealthIndicator(
      Memberlist memberlist,
      MemberlistProperties.Health settings,
      JoinBoard board,
      Supplier<List<Problem>> listenerProblems,
      InstantSource clock) {
    super("The memberlist health check failed");
    this.memberlist = memberlist;
    this.settings = settings;
    this.board = board;
    this.listenerProblems = listenerProblems;
    this.clock = clock;
  }

  @Override
  protected void doHealthCheck(Health.Builder builder) {
    if (memberlist.config() == null) {
      builder.unknown(); // the node is a mock
      return;
    }
    var status = memberlist.status();
    var members = memberlist.members();
    var local = memberlist.node(memberlist.config().name()).orElse(null);
    var problems = new ArrayList<>(memberlist.problems());
    problems.addAll(listenerProblems.get());
    if (!problems.isEmpty()) {
      builder.withDetail("problems", problems.stream().map(Problem::text).toList());
    }
    if (has(problems, Problem.Code.ENDED)) {
      builder.down().withDetail("name", memberlist.config().name());
      return;
    }
    if (status == Memberlist.Status.STOPPED || local == null) {
      builder.outOfService().withDetail("name", memberlist.config().name());
      return;
    }
    if (status == Memberlist.Status.LEFT) {
      builder.outOfService();
    } else if (members.size() < settings.getMinMembers()
        || has(problems, Problem.Code.PROTOCOL_STALLED)) {
      builder.down();
    } else if (!isSettled(local)) {
      builder.outOfService();
    } else {
      builder.up();
    }
    addDetails(builder, local, members);
  }

  private static boolean has(List<Problem> problems, Problem.Code code) {
    return problems.stream().anyMatch(problem -> problem.code() == code);
  }

  private void addDetails(Health.Builder builder, Node local, List<Node> members) {
    boolean joined = board.status().joined() || members.size() > 1;
    builder
        .withDetail("name", local.name())
        .withDetail("address", local.addressText())
        .withDetail("members", members.size())
        .withDetail(
            "suspects", members.stream().filter(node -> node.state() == NodeState.SUSPECT).count())
        .withDetail("minMembers", settings.getMinMembers())
        .withDetail("joined", joined)
        .withDetail("healthScore", memberlist.healthScore());
    var missing = memberlist.missing();
    if (!missing.isEmpty()) {
      var since = new LinkedHashMap<String, String>();
      missing.forEach(node -> since.put(node.name(), node.stateChange().toString()));
      builder.withDetail("missing", since);
    }
    var failures = board.status().failures();
    if (!joined && !failures.isEmpty()) {
      builder.withDetail("failures", failures);
    }
  }

  /**
   * Returns true once no member has changed for {@code settle-time}, and until the node restarts.
   */
  private boolean isSettled(Node local) {
    var time = settings.getSettleTime();
    if (time.isZero() || local.stateChange().equals(settledStart)) {
      return true;
    }
    var quietSince = clock.instant().minus(time);
    boolean quiet =
        memberlist.allNodes().stream().noneMatch(node -> node.stateChange().isAfter(quietSince));
    if (quiet) {
      settledStart = local.stateChange();
    }
    return quiet;
  }
}
