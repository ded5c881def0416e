package io.memberlist.cluster.internal.coordinator;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.channel.Channel;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.channel.Gap;
import io.memberlist.channel.NodeWatcher;
import io.memberlist.channel.Refusal;
import io.memberlist.cluster.Coordinator.Turn;
import io.memberlist.cluster.Roster;
import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Answer;
import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Run;
import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Status;
import io.memberlist.cluster.internal.standing.QuorumGuard;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes whatever happens on the coordinator's channel to the part that it concerns, and then
 * decides anew. The methods that {@code Coordinator} calls may be called from any thread.
 */
public final class Election implements ChannelHandler, NodeWatcher, QuorumGuard.User {

  static final Logger LOG = LoggerFactory.getLogger("io.memberlist.cluster.coordinator");
  static final String CHANNEL = "memberlist.coordinator";

  /** How long an instance puts off its retirement for due times that no successor has seen. */
  private static final long LAST_RUNS_NANOS = Duration.ofSeconds(1).toNanos();

  private final Memberlist node;
  private final Channel channel;
  private final CoordinatorSettings settings;
  private final Roster roster;
  private final Consumer<Boolean> listener;
  private final QuorumGuard quorum;
  private final Candidates candidates;
  private final Skips skips = new Skips();
  private final Turns turns;
  private final BlindPeriods blindPeriods;
  private final DueTimes dueTimes;
  private final RunsToPassOn runsToPassOn;
  private final StatusExchange statusExchange;
  private final Vacancy vacancy;

  /** Null while the node is stopped. */
  private @Nullable Succession succession;

  private @Nullable LegacyRule legacy;
  private boolean retired;
  private long staysUntil;
  private volatile CompletableFuture<Void> handedOver = new CompletableFuture<>();
  private volatile boolean holding;
  private volatile @Nullable String named;

  private Election(
      Memberlist node,
      Channel channel,
      CoordinatorSettings settings,
      Roster roster,
      Consumer<Boolean> listener) {
    this.node = node;
    this.channel = channel;
    this.settings = settings;
    this.roster = roster;
    this.listener = listener;
    quorum = new QuorumGuard(node, channel, settings.minMembers(), this);
    candidates = new Candidates(node, channel, roster);
    turns = new Turns(skips, () -> channel.execute(this::decide));
    blindPeriods = new BlindPeriods(channel, candidates, quorum);
    dueTimes =
        new DueTimes(
            settings, channel, this::inTurn, candidates, turns, skips, blindPeriods, quorum);
    runsToPassOn = dueTimes.runsToPassOn();
    statusExchange =
        new StatusExchange(
            node,
            channel,
            candidates,
            dueTimes.history(),
            blindPeriods,
            runsToPassOn,
            settings.missed() != null);
    vacancy = new Vacancy(settings, candidates);
  }

  /** Opens the channel, and takes part in the election whenever the node runs. */
  public static Election open(
      Memberlist node, CoordinatorSettings settings, Roster roster, Consumer<Boolean> listener) {
    return Channel.open(
        node,
        settings.name().isEmpty() ? CHANNEL : CHANNEL + "." + settings.name(),
        channel -> {
          var election = new Election(node, channel, settings, roster, listener);
          channel.watch(election);
          return election;
        });
  }

  /** Returns whether this instance has the role and may act on it. */
  public boolean isActing() {
    return holding && quorum.isGood() && node.status() == Memberlist.Status.RUNNING;
  }

  /** Returns the name of the coordinator. */
  public Optional<String> current() {
    return Optional.ofNullable(named)
        .filter(name -> node.status() == Memberlist.Status.RUNNING)
        .filter(name -> isActing() || !name.equals(candidates.localName()));
  }

  /** Returns a turn for a call, unless it is deferred or dropped. */
  public Optional<Turn> call(Object call, Consumer<Turn> later) {
    return turns.call(call, later, quorum.isGood() && node.status() == Memberlist.Status.RUNNING);
  }

  /** Gives the turn for a due time to {@code caller} or else to {@code later}, or to neither. */
  public void due(
      String job, Instant due, CompletableFuture<Optional<Turn>> caller, Consumer<Turn> later) {
    var time = new DueTime(checked(job), due.toEpochMilli(), caller, later);
    if (channel.isRunning()) {
      inTurn(() -> dueTimes.add(time));
    } else {
      turns.call(job, later, false);
      time.releaseCaller();
    }
  }

  /** Notes a due time that the scheduler has left out. */
  public void leftOut(String job, Instant due) {
    var time = new DueTime(checked(job), due.toEpochMilli());
    time.leftOut = true;
    inTurn(() -> dueTimes.add(time));
  }

  private static String checked(String job) {
    if (job.isEmpty() || job.length() > Run.LONGEST_JOB) {
      throw new IllegalArgumentException(
          "the name of a job must have 1 to 1000 characters, but has " + job.length());
    }
    return job;
  }

  /** Leaves the line, and returns a future that completes when the role has been handed over. */
  public CompletableFuture<Void> retire() {
    var result = new CompletableFuture<Void>();
    inTurn(
        () -> {
          if (!retired) {
            long now = channel.nanoTime();
            boolean stays =
                succession != null
                    && legacy == null
                    && !runsToPassOn.unshared().isEmpty()
                    && succession.claimBeforeStop(now);
            staysUntil = stays ? now + LAST_RUNS_NANOS : now;
          }
          retired = true;
          var unused = handedOver.thenRun(() -> result.complete(null));
        });
    return channel.isRunning() ? result : CompletableFuture.completedFuture(null);
  }

  /** Returns whether a turn is open. */
  public boolean isBusy() {
    return !turns.isIdle();
  }

  /** Returns the number of skipped due times and calls. */
  public long skipped() {
    return skips.count();
  }

  /** Returns for how long there has been no coordinator. */
  public Duration vacancy() {
    return vacancy.length();
  }

  /** Ends this instance's part in the election for good. */
  public void close() {
    if (!channel.isRunning()) {
      channel.close();
      return;
    }
    channel.execute(
        () -> {
          stopping();
          channel.close();
        });
  }

  private void inTurn(Runnable task) {
    channel.execute(
        () -> {
          // After a pause, the others must hear of it before anything else.
          decide();
          task.run();
          decide();
        });
  }

  @Override
  public void started() {
    if (succession != null) {
      end();
    }
    var local = node.node(candidates.localName()).orElse(null);
    if (local == null || !channel.isRunning()) {
      return;
    }
    retired = false;
    handedOver = new CompletableFuture<>();
    candidates.reset(local);
    statusExchange.reset();
    quorum.started();
    blindPeriods.reset();
    long quiet = candidates.sinceLastLoss(local);
    succession =
        new Succession(
            settings, candidates, quorum, statusExchange::askAll, channel.nanoTime(), quiet);
    membersChanged();
  }

  @Override
  public void stopping() {
    if (succession != null) {
      boolean released = succession.role().occupies() || succession.released(channel.nanoTime());
      statusExchange.declareEnd(released);
      end();
    }
  }

  private void end() {
    succession = null;
    legacy = null;
    named = null;
    turns.enter(Phase.ELSEWHERE);
    turns.update(0, 0);
    dueTimes.clear();
    vacancy.reset();
    hold(false);
    handedOver.complete(null);
  }

  @Override
  public void membersChanged() {
    if (succession != null) {
      statusExchange.membersChanged();
      quorum.membersChanged();
      decide();
    }
  }

  @Override
  public void received(String sender, byte[] bytes) {
    var current = succession;
    if (current == null || quorum.received(sender, bytes)) {
      return;
    }
    var message = CoordinatorMessage.decode(bytes).orElse(null);
    if (message instanceof Status status) {
      statusExchange.received(sender, status);
      status.waiting().forEach(dueTimes::adopt);
      if (status.released()
          && !status.role().occupies()
          && current.releasedBy(sender, channel.nanoTime())) {
        dueTimes.handedOver();
      }
    } else if (message instanceof Run run) {
      dueTimes.received(sender, run);
    } else if (message instanceof Answer answer) {
      dueTimes.received(sender, answer);
    } else {
      LOG.debug("Ignored a message from {} that this version cannot read", sender);
    }
    decide();
  }

  /** The election follows failures in the member list. */
  @Override
  public boolean maySend(Node member) {
    return false;
  }

  @Override
  public void missed(Gap gap) {
    var peer = succession == null ? null : candidates.get(gap.sender());
    if (peer != null) {
      statusExchange.ask(List.of(peer));
    }
  }

  @Override
  public void refused(Node member, Refusal reason, Iterable<byte[]> messages) {
    if (succession != null) {
      statusExchange.refused(member, reason);
      quorum.refused(member);
      decide();
    }
  }

  @Override
  public Collection<String> instances() {
    return candidates.counted();
  }

  /** An instance that has woken up must get this one's status before its confirmation. */
  @Override
  public boolean acknowledges(String caller) {
    if (candidates.get(caller) == null) {
      statusExchange.membersChanged();
    }
    return true;
  }

  @Override
  public void standingChanged() {
    decide();
  }

  @Override
  public void tick() {
    decide();
  }

  private void decide() {
    var current = succession;
    if (current == null || !channel.isRunning()) {
      return;
    }
    long now = channel.nanoTime();
    boolean available = updateAvailability(now);
    updateRole(current, now, available);
    var role = current.role();
    var phase = current.phase(now, legacy);
    grantTurns(role, phase, now);
    finishHandOver(current, now, available);
    reportVacancy(current, role, phase, now, available);
  }

  /** Returns whether this instance may have the role. A retired one stays to pass on its runs. */
  private boolean updateAvailability(long now) {
    if (retired && runsToPassOn.unshared().isEmpty()) {
      staysUntil = now;
    }
    boolean stays = !retired || now - staysUntil < 0;
    return stays && node.status() == Memberlist.Status.RUNNING;
  }

  private void updateRole(Succession current, long now, boolean available) {
    if (blindPeriods.update(now)) {
      statusExchange.askAll();
    }
    followLegacy(now);
    var before = current.holder();
    current.update(now, available, legacy);
    if (current.holder() != null && current.holder() != before) {
      turns.forget();
    }
    if (current.holder() != null) {
      dueTimes.heldElsewhere();
    }
    named = current.named();
  }

  private void grantTurns(Role role, Phase phase, long now) {
    turns.enter(phase); // Whoever hears of the role may ask for a turn at once.
    hold(role == Role.HOLDING);
    if (role == Role.HOLDING) {
      statusExchange.declare(role, false);
    }
    turns.update(now, settings.latenessNanos());
    boolean mayStart = role.occupies() && quorum.isGood();
    dueTimes.update(phase, mayStart, vacancy.isLong());
  }

  private void finishHandOver(Succession current, long now, boolean available) {
    if (current.role() == Role.DRAINING && isDrained(current, now)) {
      current.release(now, available);
    }
    statusExchange.declare(current.role(), current.released(now));
    // An instance that is not listed yet would hear neither of the hand-over nor of the leave.
    boolean done = current.role() == Role.RETIRED && !candidates.expectsStranger();
    // Older versions take over only after the node has left, so waiting would prolong the gap.
    if (retired && (done || legacy != null)) {
      handedOver.complete(null);
    }
  }

  private void reportVacancy(
      Succession current, Role role, Phase phase, long now, boolean available) {
    boolean occupied = named != null || !available || role.occupies();
    vacancy.update(
        occupied || (current.holder() != null && phase != Phase.CUT_OFF),
        quorum.hasMajority(),
        now);
  }

  private boolean isDrained(Succession current, long now) {
    if (turns.isIdle() && !dueTimes.isBusy(quorum.isGood())) {
      return true;
    }
    if (current.isOverdue(now)) {
      LOG.warn(
          "{} gives up the role although jobs are still running, because the hand-over timeout of"
              + " {} has passed",
          candidates.localName(),
          settings.handOverTimeout());
    }
    return current.isOverdue(now);
  }

  private void followLegacy(long now) {
    var local =
        candidates.any(Peer::isLegacy) ? node.node(candidates.localName()).orElse(null) : null;
    if (local == null) {
      legacy = null;
      return;
    }
    var starts = LegacyRule.starts(candidates, roster.start(local));
    if (legacy == null) {
      long changedAt = now - candidates.sinceLastChange(local, member -> true);
      legacy = new LegacyRule(settings, starts, changedAt, named);
    }
    legacy.update(starts, now);
  }

  private void hold(boolean held) {
    if (held == holding) {
      return;
    }
    holding = held;
    if (held) {
      LOG.info(
          "{} is now the coordinator of its application (best effort, not a lock)",
          candidates.localName());
    } else {
      LOG.info(
          "{} is no longer the coordinator of its application{}", candidates.localName(), why());
    }
    listener.accept(held);
  }

  private String why() {
    if (retired || succession == null) {
      return "";
    }
    if (!quorum.hasMajority()) {
      return ": fewer than min-members (" + settings.minMembers() + ") instances answer";
    }
    return quorum.isConfirmed() ? "" : ": it was paused, and asks the others first";
  }
}
