package io.memberlist.cluster.internal.keys;

import static io.memberlist.cluster.internal.keys.KeyHolder.log;

import io.memberlist.Memberlist;
import io.memberlist.cluster.internal.keys.Step.Kind;
import io.memberlist.cluster.internal.request.RequestChannel;
import io.memberlist.cluster.keys.ClusterKeys;
import io.memberlist.cluster.keys.KeyRotationException;
import io.memberlist.cluster.request.Answer;
import io.memberlist.cluster.request.Answers;
import io.memberlist.internal.UntrustedText;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Collectors;

/**
 * Drives one cluster-wide key rotation or key removal, as three rounds of requests to all members.
 */
public final class Call {

  public static final Duration STEP_TIMEOUT = Duration.ofSeconds(10);

  private static final byte[] NO_KEY = {};
  private static final String REMOVAL = "removal of";

  private final Memberlist node;
  private final RequestChannel requests;
  private final Set<String> dismissed;
  private final String fingerprint;
  private final String self;
  private final Map<String, Long> tickets = new TreeMap<>();
  private Map<String, Report> claims = Map.of();

  public Call(Memberlist node, RequestChannel requests, Set<String> dismissed, String fingerprint) {
    this.node = node;
    this.requests = requests;
    this.dismissed = dismissed;
    this.fingerprint = fingerprint;
    self = node.config().name();
  }

  public CompletableFuture<ClusterKeys> rotate(byte[] key) {
    return logged(
        "rotation to",
        claim()
            .thenCompose(claimed -> round(Kind.INSTALL, key))
            .thenCompose(installed -> commit(Kind.USE)));
  }

  public CompletableFuture<ClusterKeys> remove() {
    return logged(
        REMOVAL,
        claim()
            .thenRun(this::requireUnused)
            .thenCompose(unused -> round(Kind.DRAIN, NO_KEY))
            .thenCompose(drained -> commit(Kind.REMOVE)));
  }

  /**
   * Asks all members which failed members they still expect to return, and returns the union of the
   * answers. Members that do not answer are ignored.
   */
  public CompletableFuture<Set<String>> missing() {
    addressAll();
    return ask(Kind.CLAIM, NO_KEY)
        .thenApply(answers ->
            answers.values().values().stream()
                .flatMap(report -> report.missing().stream())
                .collect(Collectors.toUnmodifiableSet()));
  }

  private void addressAll() {
    tickets.put(self, 0L);
    node.members().forEach(member -> tickets.put(member.name(), 0L));
  }

  private CompletableFuture<Void> claim() {
    addressAll();
    return round(Kind.CLAIM, NO_KEY)
        .thenAccept(reports -> {
          claims = reports;
          reports.forEach((member, report) -> tickets.put(member, report.ticket()));
        });
  }

  private void requireUnused() {
    var users = new TreeMap<String, String>();
    claims.forEach((member, report) -> {
      if (report.keys().indexOf(fingerprint) == 0) {
        users.put(member, "encrypts with this key; rotate to another one first");
      }
    });
    if (!users.isEmpty()) {
      throw new KeyRotationException(users);
    }
  }

  /**
   * Asks all members to switch to the new key or remove the old one, and to undo that if any member
   * fails to confirm it or was left out. The undo keeps a retry possible: a node that has just
   * joined or restarted may have only the old key, and could not decrypt requests sent with the new
   * one.
   */
  private CompletableFuture<ClusterKeys> commit(Kind kind) {
    return round(kind, NO_KEY)
        .thenApply(this::result)
        .exceptionallyCompose(failure ->
            ask(Kind.UNDO, NO_KEY)
                .handle((answers, ignored) -> failure)
                .thenCompose(CompletableFuture::failedFuture));
  }

  private CompletableFuture<Map<String, Report>> round(Kind kind, byte[] key) {
    return ask(kind, key).thenApply(this::requireAll);
  }

  private CompletableFuture<Answers<Report>> ask(Kind kind, byte[] key) {
    if (!KeyHolder.insistsOnEncryption(node)) {
      return refused(KeyHolder.UNENCRYPTED);
    }
    if (node.status() != Memberlist.Status.RUNNING) {
      return refused("has left or stopped; call another one");
    }
    var timeout = kind == Kind.DRAIN ? STEP_TIMEOUT.plus(KeyHolder.DRAIN_TIME) : STEP_TIMEOUT;
    try {
      var step = new Step(kind, tickets, fingerprint, key);
      return requests.ask(tickets.keySet(), Step.TYPE, step, timeout);
    } catch (IllegalStateException _) {
      return refused("is stopping; call another one");
    } catch (RejectedExecutionException _) {
      return refused("is making too many calls; make one at a time");
    }
  }

  private <T> CompletableFuture<T> refused(String obstacle) {
    return CompletableFuture.failedFuture(new KeyRotationException(Map.of(self, obstacle)));
  }

  private Map<String, Report> requireAll(Answers<Report> answers) {
    var obstacles = new TreeMap<String, String>();
    answers.missing().forEach(name -> obstacles.put(name, "has not answered; repeat the call"));
    answers.failures().forEach(failure -> obstacles.put(failure.member(), describe(failure)));
    var reports = answers.values();
    reports.forEach((member, report) -> addObstacles(member, report, obstacles));
    if (!obstacles.isEmpty()) {
      throw new KeyRotationException(obstacles);
    }
    return reports;
  }

  /**
   * Adds to {@code obstacles} everything in one member's report that blocks the key rotation or
   * removal. That includes failed ("missing") members, unless the user has dismissed them as gone
   * for good. A peer's report of a failed member is enough, because this node may have started too
   * late to see the failure itself.
   */
  private void addObstacles(String member, Report report, Map<String, String> obstacles) {
    if (!report.obstacle().isEmpty()) {
      obstacles.put(member, report.obstacle());
    }
    for (var name : report.strangers()) {
      obstacles.putIfAbsent(name, "has just joined or gone; repeat the call");
    }
    for (var name : report.missing()) {
      var text = "is missing; wait until it returns, or dismiss it on '%s' and call there";
      if (member.equals(self) || !dismissed.contains(name)) {
        obstacles.put(name, text.formatted(self));
      }
    }
  }

  private static String describe(Answer.Failure<Report> failure) {
    return failure.cause() == Answer.Failure.Cause.NO_HANDLER
        ? "does not take part; set 'memberlist.encryption.rotation.enabled' there or, if it is a Go"
            + " program, change the keys member by member"
        : "has failed: " + failure.message();
  }

  private ClusterKeys result(Map<String, Report> reports) {
    var members = reports.keySet().stream().sorted().toList();
    return new ClusterKeys(
        members,
        reports.values().stream()
            .flatMap(each -> each.keys().stream())
            .distinct()
            .sorted()
            .toList(),
        claims.entrySet().stream()
            .anyMatch(
                claim -> !claim.getValue().keys().equals(reportOf(claim.getKey(), reports).keys())),
        members.stream().filter(member -> reportOf(member, reports).outdated()).toList());
  }

  private static Report reportOf(String member, Map<String, Report> reports) {
    return Objects.requireNonNull(reports.get(member));
  }

  private CompletableFuture<ClusterKeys> logged(String what, CompletableFuture<ClusterKeys> call) {
    return call.whenComplete((keys, failure) -> {
      if (failure != null) {
        var cause = failure.getCause() == null ? failure : failure.getCause();
        log.warn("The {} key {} has not finished. {}", what, fingerprint, cause.getMessage());
      } else if (what.equals(REMOVAL) && !keys.changed()) {
        log.warn(
            "No member holds the key {}, so nothing was removed. They hold {}",
            fingerprint,
            UntrustedText.escape(keys.keys().toString()));
      } else if (keys.outdated().isEmpty()) {
        log.info("The {} key {} has finished on all members", what, fingerprint);
      } else {
        log.warn(
            "The {} key {} has finished. Change the configured keys of {}: they cannot rejoin"
                + " after a restart once their key is removed",
            what,
            fingerprint,
            keys.outdated().stream().map(UntrustedText::escape).toList());
      }
    });
  }
}
