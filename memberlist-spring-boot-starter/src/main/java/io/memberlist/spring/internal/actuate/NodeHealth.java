package io.memberlist.spring.internal.actuate;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.Problem;
import io.memberlist.internal.node.WrappedNodes;
import io.memberlist.spring.autoconfigure.MemberlistProperties;
import io.memberlist.spring.internal.config.MockedNodes;
import io.memberlist.spring.internal.node.events.MemberlistEventPublisher;
import io.memberlist.spring.internal.node.join.JoinBoard;
import io.memberlist.spring.internal.spi.HealthChecks;
import io.memberlist.spring.internal.spi.HealthReport;
import io.memberlist.spring.internal.status.FeatureStatus;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;

/**
 * Reports whether the node is a member of a large enough cluster. It reads a snapshot and never
 * blocks.
 */
final class NodeHealth implements Supplier<HealthReport> {

  private static final String DOWN = "DOWN";
  private static final String OUT_OF_SERVICE = "OUT_OF_SERVICE";

  private final Memberlist memberlist;
  private final MemberlistProperties.Health settings;
  private final boolean unknownAtStart;
  private final JoinBoard board;
  private final Supplier<List<Problem>> starterProblems;
  private final InstantSource clock;

  /**
   * The node's start time, recorded once the membership has settled; null before that. After a
   * restart it no longer matches, so the membership must settle again.
   */
  private volatile @Nullable Instant settledStart;

  NodeHealth(
      Memberlist memberlist,
      MemberlistProperties.Health settings,
      boolean unknownAtStart,
      JoinBoard board,
      Supplier<List<Problem>> starterProblems,
      InstantSource clock) {
    this.memberlist = memberlist;
    this.settings = settings;
    this.unknownAtStart = unknownAtStart;
    this.board = board;
    this.starterProblems = starterProblems;
    this.clock = clock;
  }

  /** Returns a check for each node of the application, and none if the starter is disabled. */
  static HealthChecks ofAll(ConfigurableListableBeanFactory beans) {
    var checks = new LinkedHashMap<String, Supplier<HealthReport>>();
    var board = beans.getBeanProvider(JoinBoard.class).getIfAvailable();
    if (board != null) {
      var settings = beans.getBean(MemberlistProperties.class).getHealth();
      boolean unknown = isUnknownAtStart(beans);
      var publishers = beans.getBeanProvider(MemberlistEventPublisher.class);
      Supplier<List<Problem>> problems =
          () ->
              Stream.concat(
                      publishers.stream().flatMap(each -> each.problems().stream()),
                      FeatureStatus.problemsOfAll(beans).stream())
                  .toList();
      for (var bean : beans.getBeansOfType(Memberlist.class).entrySet()) {
        var node = bean.getValue();
        checks.put(
            bean.getKey(),
            new NodeHealth(node, settings, unknown, board, problems, () -> WrappedNodes.now(node)));
      }
    }
    return new HealthChecks(checks);
  }

  /**
   * Returns whether to report {@code UNKNOWN} instead of {@code OUT_OF_SERVICE} before the node
   * starts. Eureka's client checks health that early and keeps the answer for 30 s. {@code
   * OUT_OF_SERVICE} would block traffic for that long, which is wanted only if the instance must
   * wait for other members.
   */
  private static boolean isUnknownAtStart(ConfigurableListableBeanFactory beans) {
    var properties = beans.getBean(MemberlistProperties.class);
    var environment =
        beans.getBean(ConfigurableApplicationContext.ENVIRONMENT_BEAN_NAME, Environment.class);
    var eurekaAsks = environment.resolvePlaceholders("${eureka.client.healthcheck.enabled:false}");
    return Boolean.parseBoolean(eurekaAsks)
        && !properties.getJoin().isFailFast()
        && properties.getHealth().getMinMembers() <= 1
        && properties.getHealth().getSettleTime().isZero();
  }

  @Override
  public HealthReport get() {
    var details = new LinkedHashMap<String, Object>();
    if (MockedNodes.isMock(memberlist)) {
      return new HealthReport("UNKNOWN", details);
    }
    // Read this flag before the status. Otherwise a node that starts between the two reads would
    // appear stopped with no start expected.
    boolean starting = board.isStartExpected();
    var status = memberlist.status();
    var members = memberlist.members();
    var local = memberlist.node(memberlist.config().name()).orElse(null);
    var problems = new ArrayList<>(memberlist.problems());
    problems.addAll(starterProblems.get());
    if (!problems.isEmpty()) {
      details.put("problems", problems.stream().map(Problem::text).toList());
    }
    details.put("name", memberlist.config().name());
    if (has(problems, Problem.Code.ENDED)) {
      return new HealthReport(DOWN, details);
    }
    if (status == Memberlist.Status.STOPPED || local == null) {
      return new HealthReport(starting && unknownAtStart ? "UNKNOWN" : OUT_OF_SERVICE, details);
    }
    addDetails(details, local, members);
    if (status == Memberlist.Status.LEFT) {
      return new HealthReport(OUT_OF_SERVICE, details);
    }
    if (members.size() < settings.getMinMembers()
        || has(problems, Problem.Code.PROTOCOL_STALLED)
        || has(problems, Problem.Code.UNREACHABLE)) {
      return new HealthReport(DOWN, details);
    }
    return new HealthReport(isSettled(local) ? "UP" : OUT_OF_SERVICE, details);
  }

  private static boolean has(List<Problem> problems, Problem.Code code) {
    return problems.stream().anyMatch(problem -> problem.code() == code);
  }

  private void addDetails(Map<String, Object> details, Node local, List<Node> members) {
    boolean joined = board.status().joined() || members.size() > 1;
    details.put("address", local.addressText());
    details.put("members", members.size());
    details.put(
        "suspects", members.stream().filter(node -> node.state() == NodeState.SUSPECT).count());
    details.put("minMembers", settings.getMinMembers());
    details.put("joined", joined);
    details.put("healthScore", memberlist.healthScore());
    var missing = memberlist.missing();
    if (!missing.isEmpty()) {
      var since = new LinkedHashMap<String, String>();
      missing.forEach(node -> since.put(node.name(), node.stateChange().toString()));
      details.put("missing", since);
    }
    var failures = board.status().failures();
    if (!joined && !failures.isEmpty()) {
      details.put("failures", failures);
    }
  }

  /**
   * Returns true once no member has changed state for {@code settle-time}, and then until the node
   * restarts.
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
