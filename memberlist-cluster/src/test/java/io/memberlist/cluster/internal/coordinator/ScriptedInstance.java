package io.memberlist.cluster.internal.coordinator;

import io.memberlist.Node;
import io.memberlist.channel.Channel;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Answer;
import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Claim;
import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Profile;
import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Run;
import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Status;
import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Waiting;
import io.memberlist.cluster.internal.standing.QuorumGuard;
import io.memberlist.test.VirtualNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * An instance whose part in the election the test plays, so that it can be slow, silent or gone at
 * exactly the moment that a real one hits only by chance.
 */
final class ScriptedInstance implements ChannelHandler, QuorumGuard.User {

  final VirtualNode node;

  /** Its part in the role and in each of its jobs. */
  Role role = Role.WAITING;

  boolean released;
  boolean answers = true;
  long clockLeadSeconds;
  Duration startedAt;
  final Map<String, String> schedules = new LinkedHashMap<>();
  final List<Run> runs = new ArrayList<>();
  final List<Waiting> waiting = new ArrayList<>();

  /** The instances that it reports as missing from its member list. */
  final Set<String> overlooks = new HashSet<>();

  /** Gives the answer to an announcement, or null for none. */
  Function<Run, Answer> onAnnouncement = run -> new Answer(run, true);

  final List<Run> heardRuns = new ArrayList<>();
  final Map<String, Answer> heardAnswers = new LinkedHashMap<>();

  /** The runs in the latest status that had any. */
  List<Run> runsInStatus = List.of();

  private final Scene scene;
  private final Channel channel;
  private final QuorumGuard rollCall;

  private ScriptedInstance(VirtualNode node, Scene scene, Channel channel) {
    this.node = node;
    this.scene = scene;
    this.channel = channel;
    rollCall = new QuorumGuard(node.memberlist(), channel, 1, this);
    startedAt = scene.cluster.now();
  }

  static ScriptedInstance on(VirtualNode node, Scene scene) {
    return Channel.open(
        node.memberlist(), Election.CHANNEL, channel -> new ScriptedInstance(node, scene, channel));
  }

  void becomes(Role next) {
    role = next;
    tell();
  }

  /** Ends its hand-over, and leaves the line. */
  void release() {
    released = true;
    becomes(Role.RETIRED);
  }

  void tell() {
    send(status(0, ""));
  }

  void announce(long second) {
    send(run(Scene.JOB, second));
  }

  void end(long second) {
    send(run(Scene.JOB, second).end());
  }

  /** Announces a due time, and reports its end. */
  void runs(long second) {
    announce(second);
    end(second);
  }

  /** Tells of a due time that it has seen, and that has not run. */
  void passesOn(long second, long ageSeconds) {
    waiting.add(new Waiting(Scene.JOB, second * 1000, ageSeconds * 1_000_000_000, false));
    tell();
  }

  Run run(String job, long second) {
    return new Run(job, second * 1000, node.name().hashCode(), false);
  }

  void send(CoordinatorMessage message) {
    channel.send(message.encode());
    scene.pass(20);
  }

  @Override
  public void received(String sender, byte[] bytes) {
    if (rollCall.received(sender, bytes)) {
      return;
    }
    var message = CoordinatorMessage.decode(bytes).orElseThrow();
    if (message instanceof Status status && !status.runs().isEmpty()) {
      runsInStatus = status.runs();
    }
    if (message instanceof Status status && status.question() != 0 && answers) {
      var listedAs =
          node.memberlist()
              .node(sender)
              .filter(it -> !overlooks.contains(sender))
              .map(Node::addressText);
      channel.send(sender, status(status.question(), listedAs.orElse("")).encode());
    } else if (message instanceof Answer answer) {
      heardAnswers.put(sender, answer);
    } else if (message instanceof Run run) {
      heardRuns.add(run);
      var answer = run.ended() ? null : onAnnouncement.apply(run);
      if (answer != null) {
        channel.send(sender, answer.encode());
      }
    }
  }

  private Status status(long answer, String listedAs) {
    var jobs = new LinkedHashMap<String, Claim>();
    schedules.forEach((job, schedule) -> jobs.put(job, new Claim(schedule, role, released)));
    long uptime = scene.cluster.now().minus(startedAt).toNanos();
    long clock = scene.clock().plusSeconds(clockLeadSeconds).toEpochMilli();
    return new Status(
        node.name().hashCode(),
        scene.starts.get(node.name()),
        uptime,
        role,
        released,
        0,
        answer,
        uptime,
        listedAs,
        runs,
        false,
        waiting,
        new Profile(!scene.unready.contains(node.name()), clock, jobs, List.of()),
        List.of());
  }

  @Override
  public Collection<String> instances() {
    return List.of();
  }

  @Override
  public void standingChanged() {}
}
