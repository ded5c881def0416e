package io.memberlist.cluster.internal.runnow;

import static io.memberlist.internal.UntrustedText.escape;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.channel.Channel;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.channel.NodeWatcher;
import io.memberlist.channel.Refusal;
import io.memberlist.cluster.Coordinator.Turn;
import io.memberlist.cluster.Job;
import io.memberlist.cluster.RunNowException;
import io.memberlist.cluster.RunNowException.Reason;
import io.memberlist.cluster.internal.coordinator.Election;
import io.memberlist.cluster.internal.coordinator.JobView.AddedBy;
import io.memberlist.cluster.internal.standing.BestEffort;
import io.memberlist.internal.FailureWatcher;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends requests to run a scheduled job right now to the instance that is elected to run that job,
 * and serves such requests from other instances.
 */
public final class RunRequests implements ChannelHandler, NodeWatcher, FailureWatcher {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.cluster.coordinator");

  /**
   * How long to keep looking for the instance that is elected to run a job. This allows time for
   * the job to move between instances, or for a new instance to exchange its list of jobs with the
   * others.
   */
  private static final Duration SEARCH = Duration.ofSeconds(1);

  private static final Duration SEARCH_STEP = Duration.ofMillis(50);
  private static final Duration HEARTBEAT = Duration.ofSeconds(5);
  private static final Duration SILENCE = Duration.ofSeconds(30);

  /**
   * How long to keep waiting for the answer of an instance that was asked to run a job and has
   * dropped out of the member list. The gossip that it has left can arrive before its last
   * messages.
   */
  private static final Duration LAST_MESSAGES = Duration.ofSeconds(1);

  /** Two hosts' clocks are taken to run apart by at most one part in this many. */
  private static final int DRIFT_DIVISOR = 400;

  /**
   * A pending local call of {@code runNow}. Its {@code instance} is null until the request has been
   * sent to another instance.
   */
  private static final class Call {
    final String job;

    /** When a direct call was made. It is null for {@code runNow}, which needs a run of its own. */
    final @Nullable Long calledAt;

    final CompletableFuture<Job.Run> result = new CompletableFuture<>();
    @Nullable String instance;
    long id;
    long heardAt;

    Call(String job, @Nullable Long calledAt) {
      this.job = job;
      this.calledAt = calledAt;
    }
  }

  private final Memberlist node;
  private final Channel channel;
  private final Election election;
  private final BiFunction<String, Turn, CompletableFuture<Job.Run>> jobs;
  private final ForwardedCalls forwarded;
  private final Set<Call> calls = ConcurrentHashMap.newKeySet();
  private final Set<CompletableFuture<Boolean>> pauses = ConcurrentHashMap.newKeySet();

  private RunRequests(
      Memberlist node,
      Channel channel,
      Election election,
      BiFunction<String, Turn, CompletableFuture<Job.Run>> jobs) {
    this.node = node;
    this.channel = channel;
    this.election = election;
    this.jobs = jobs;
    this.forwarded = new ForwardedCalls(channel, election, this::request);
  }

  /**
   * Opens the channel for on-demand runs of the jobs that {@code election} assigns to instances.
   *
   * @param jobs starts the named job locally without blocking, and closes the given {@link Turn}
   *     (the permission for one run) when the job ends
   */
  public static RunRequests open(
      Memberlist node,
      Election election,
      BiFunction<String, Turn, CompletableFuture<Job.Run>> jobs) {
    return Channel.open(
        node,
        "memberlist.run-now" + (election.name().isEmpty() ? "" : "." + election.name()),
        channel -> {
          var requests = new RunRequests(node, channel, election, jobs);
          channel.watch(requests);
          return requests;
        });
  }

  /** Runs a job once. The future's dependent stages must not block. */
  public CompletableFuture<Job.Run> runNow(String job) {
    return request(job, null);
  }

  private CompletableFuture<Job.Run> request(String job, @Nullable Long calledAt) {
    var call = new Call(job, calledAt);
    calls.add(call);
    var unused = call.result.whenComplete((run, failure) -> calls.remove(call));
    channel.execute(() -> search(call, channel.nanoTime()));
    if (!channel.isRunning()) {
      fail(call, Reason.NO_INSTANCE, node.config().name());
    }
    return call.result;
  }

  /**
   * Has a run of the job begin after this call, as soon as an instance has the job and it is idle.
   * A call that cannot be delivered is logged and counted as skipped.
   *
   * @param unscheduled runs instead if no instance schedules the job; it must not block
   */
  public void forward(String job, Runnable unscheduled) {
    forwarded.add(job, unscheduled);
  }

  /**
   * Gives the forwarded calls a last second to reach another instance, if there may be one. An
   * instance that stops right after its start has only just begun to learn who has their jobs.
   */
  public void awaitDelivery() {
    long steps = SEARCH.dividedBy(SEARCH_STEP);
    while (steps-- > 0
        && forwarded.anyWaits()
        && (node.numMembers() > 1 || election.awaitsJoin())) {
      channel.await(new CompletableFuture<>(), SEARCH_STEP);
    }
  }

  /**
   * Takes back the forwarded calls that still wait, unless another instance has been seen with
   * their job.
   *
   * @return what each would run if no instance scheduled its job, in the order of the calls
   */
  public List<Runnable> withdrawCalls() {
    return forwarded.withdraw();
  }

  @Override
  public void started() {
    forwarded.started();
  }

  /**
   * Returns a future that completes with true after a second on the node's clock, or with false
   * once the node has stopped. Its dependent stages must not block in the first case.
   */
  public CompletableFuture<Boolean> pause() {
    var pause = new CompletableFuture<Boolean>();
    pauses.add(pause);
    channel.schedule(Duration.ofSeconds(1), () -> pause.complete(true));
    if (!channel.isRunning()) {
      pause.complete(false);
    }
    return pause.whenComplete((running, failure) -> pauses.remove(pause));
  }

  private void search(Call call, long since) {
    if (call.result.isDone()) {
      return;
    }
    var view = election.job(call.job);
    var instance = view.addedBy() == AddedBy.RUNNING_INSTANCE ? view.job().instance() : null;
    if (instance != null) {
      send(call, instance);
    } else if (election.isStarting()) {
      channel.schedule(SEARCH_STEP, () -> search(call, channel.nanoTime()));
    } else if (channel.nanoTime() - since < SEARCH.toNanos()) {
      channel.schedule(SEARCH_STEP, () -> search(call, since));
    } else {
      fail(call, view.job().schedule() == null ? Reason.UNKNOWN_JOB : Reason.NO_INSTANCE, "");
    }
  }

  /** Asks the given instance to run the job. The local instance is called directly. */
  private void send(Call call, String instance) {
    long ageNanos = call.calledAt == null ? 0 : channel.nanoTime() - call.calledAt;
    if (instance.equals(node.config().name())) {
      var unused =
          runHere(call.job, ageNanos)
              .whenComplete((run, failure) -> {
                if (failure == null) {
                  call.result.complete(run);
                } else {
                  fail(call, reasonOf(failure), instance);
                }
              });
      return;
    }
    call.instance = instance;
    call.id = channel.random().nextLong();
    call.heardAt = channel.nanoTime();
    tell(instance, new RunMessage(RunMessage.REQUEST, call.id, call.job, 0, ageNanos));
    watchForSilence(call);
  }

  /**
   * Starts a run, unless one has begun since the call that is {@code ageNanos} old. The time in
   * transit and the allowance for drift make the call seem later, which at worst adds a run.
   */
  private CompletableFuture<Job.Run> runHere(String job, long ageNanos) {
    return election
        .manualTurn(job)
        .thenCompose(turn -> {
          var since = election.runBegunWithin(job, ageNanos - ageNanos / DRIFT_DIVISOR);
          if (since.isEmpty()) {
            return jobs.apply(job, turn);
          }
          turn.close();
          return CompletableFuture.completedFuture(since.get());
        });
  }

  private static Reason reasonOf(Throwable failure) {
    return failure.getCause() instanceof RunNowException refusal
        ? refusal.reason()
        : Reason.INSTANCE_GONE;
  }

  /**
   * Fails the call once the instance that runs the job has sent nothing about it for too long. The
   * member list is not enough, because an instance that restarts at once under the same name never
   * drops out of it.
   */
  private void watchForSilence(Call call) {
    if (channel.nanoTime() - call.heardAt >= SILENCE.toNanos()) {
      failSent(call, Reason.INSTANCE_GONE);
    } else if (!call.result.isDone()) {
      channel.schedule(HEARTBEAT, () -> watchForSilence(call));
    }
  }

  @Override
  public void received(String sender, byte[] bytes) {
    var message = RunMessage.decode(bytes).orElse(null);
    if (message == null) {
      log.debug("Ignored a message from {} that this version cannot read", escape(sender));
    } else if (message.type() == RunMessage.REQUEST) {
      answer(sender, message);
    } else {
      sentTo(sender::equals).stream()
          .filter(call -> call.id == message.id())
          .forEach(call -> heard(call, sender, message));
    }
  }

  private void answer(String caller, RunMessage request) {
    long id = request.id();
    var answered =
        runHere(request.text(), request.durationNanos())
            .handle((run, failure) ->
                failure != null
                    ? new RunMessage(RunMessage.REFUSED, id, reasonOf(failure).name())
                    : new RunMessage(
                        RunMessage.ENDED,
                        id,
                        Objects.requireNonNullElse(run.exceptionType(), ""),
                        run.started().toEpochMilli(),
                        run.duration().toNanos()))
            .thenAccept(message -> tell(caller, message));
    sendHeartbeats(caller, id, answered);
  }

  private void sendHeartbeats(String caller, long id, CompletableFuture<?> answered) {
    channel.schedule(
        HEARTBEAT,
        () -> {
          if (!answered.isDone() && isListed(caller)) {
            tell(caller, new RunMessage(RunMessage.RUNNING, id, ""));
            sendHeartbeats(caller, id, answered);
          }
        });
  }

  private void heard(Call call, String instance, RunMessage message) {
    call.heardAt = channel.nanoTime();
    if (message.type() == RunMessage.ENDED) {
      call.result.complete(
          new Job.Run(
              instance,
              Instant.ofEpochMilli(message.started()),
              Duration.ofNanos(message.durationNanos()),
              message.text().isEmpty() ? null : message.text()));
    } else if (message.type() == RunMessage.REFUSED) {
      var known = Arrays.stream(Reason.values()).filter(each -> each.name().equals(message.text()));
      failSent(call, known.findAny().orElse(Reason.NO_INSTANCE));
    }
  }

  @Override
  public void membersChanged() {
    for (var call : sentTo(name -> !isListed(name))) {
      channel.schedule(LAST_MESSAGES, () -> failSent(call, Reason.INSTANCE_GONE));
    }
  }

  @Override
  public void senderStopped(String sender) {
    sentTo(sender::equals).forEach(call -> failSent(call, Reason.INSTANCE_GONE));
  }

  /**
   * Tells the channel to assume that {@code member}, from which nothing has arrived, has sent
   * nothing. Otherwise the channel would report possible message loss when the member fails. This
   * class needs no such report, because it watches the member list for failures.
   */
  @Override
  public boolean maySend(Node member) {
    return false;
  }

  @Override
  public void refused(Node member, Refusal reason, Iterable<byte[]> messages) {
    sentTo(member.name()::equals).forEach(call -> failSent(call, Reason.NO_INSTANCE));
  }

  @Override
  public void failed() {
    stopping();
  }

  /** Fails all pending {@code runNow} calls. */
  @Override
  public void stopping() {
    forwarded.stopping();
    var text = "The outcome of the job '%s' is unknown, because this instance's node has stopped";
    for (var call : calls) {
      call.result.completeExceptionally(
          new RunNowException(Reason.INSTANCE_GONE, text.formatted(call.job)));
    }
    pauses.forEach(pause -> pause.complete(false));
  }

  /** Closes the channel, and fails all pending calls. */
  public void close() {
    channel.close();
    stopping();
  }

  private boolean isListed(String name) {
    return node.node(name).filter(member -> !member.state().deadOrLeft()).isPresent();
  }

  private List<Call> sentTo(Predicate<String> instance) {
    return calls.stream()
        .filter(call -> call.instance != null && instance.test(call.instance))
        .toList();
  }

  private void tell(String member, RunMessage message) {
    BestEffort.sendIfRunning(channel, List.of(member), message.encode());
  }

  private static void failSent(Call call, Reason reason) {
    fail(call, reason, Objects.requireNonNull(call.instance));
  }

  private static void fail(Call call, Reason reason, String instance) {
    call.result.completeExceptionally(RunFailures.of(reason, call.job, instance));
  }
}
