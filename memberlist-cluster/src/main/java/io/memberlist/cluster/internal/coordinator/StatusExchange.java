package io.memberlist.cluster.internal.coordinator;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.channel.Channel;
import io.memberlist.channel.Refusal;
import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Status;
import java.util.Collection;
import java.util.List;

/** Keeps the other instances informed of this one's status, and asks for theirs. */
final class StatusExchange {

  private final Memberlist node;
  private final Channel channel;
  private final Candidates candidates;
  private final RunHistory history;
  private final BlindPeriods blindPeriods;
  private final RunsToPassOn runsToPassOn;
  private final boolean adopts;

  private Role role = Role.WAITING;
  private boolean released;

  StatusExchange(
      Memberlist node,
      Channel channel,
      Candidates candidates,
      RunHistory history,
      BlindPeriods blindPeriods,
      RunsToPassOn runsToPassOn,
      boolean adopts) {
    this.node = node;
    this.channel = channel;
    this.candidates = candidates;
    this.history = history;
    this.blindPeriods = blindPeriods;
    this.runsToPassOn = runsToPassOn;
    this.adopts = adopts;
  }

  void reset() {
    role = Role.WAITING;
    released = false;
  }

  /** Tells the others of a change of role. */
  void declare(Role newRole, boolean nowReleased) {
    boolean news = newRole != role;
    // The first in line may have started too late to hear of the hand-over from the predecessor.
    var first = nowReleased && !released ? candidates.first(Peer::isInLine) : null;
    role = newRole;
    released = nowReleased;
    if (news) {
      candidates.tell(status());
      runsToPassOn.toldAll();
    } else if (first != null && first.takesPart() && candidates.isAhead(first)) {
      candidates.tell(List.of(first.name()), status());
    }
  }

  /** Says goodbye, with the due times that have come since the retirement. */
  void declareEnd(boolean nowReleased) {
    if (role == Role.RETIRED && !runsToPassOn.waiting().isEmpty()) {
      candidates.tell(status());
    }
    declare(Role.RETIRED, nowReleased);
  }

  /** Follows the member list, and greets the instances that are new. */
  void membersChanged() {
    node.node(candidates.localName()).ifPresent(local -> ask(candidates.refresh(local)));
  }

  void askAll() {
    ask(candidates.all().stream().filter(Peer::takesPart).toList());
  }

  void ask(Collection<Peer> asked) {
    if (asked.isEmpty() || !channel.isRunning()) {
      return;
    }
    long question = channel.random().nextLong() | 1;
    for (var peer : asked) {
      peer.question = question;
      candidates.tell(List.of(peer.name()), status(question, 0, addressOf(peer.name())));
    }
  }

  void received(String sender, Status status) {
    status.runs().forEach(history::add);
    if (status.role() == Role.RETIRED) {
      candidates.retired(sender);
    }
    var known = candidates.get(sender);
    boolean fresh = known != null && status.answer() != 0 && status.answer() == known.question;
    if (known != null) {
      var peer = candidates.heard(known, status);
      if (status.question() != 0 || status.answer() != 0) {
        peer.overlooksLocal = !status.listedAs().equals(addressOf(candidates.localName()));
      }
      correctStart(peer);
      // A question that was sent before the peer could take it will never be answered.
      if (!peer.introduced && !peer.askedBack) {
        peer.askedBack = true;
        ask(List.of(peer));
      }
    }
    blindPeriods.heard(status, fresh);
    if (status.question() != 0) {
      if (known == null) {
        candidates.askedByStranger(sender);
      }
      candidates.tell(
          List.of(sender), status(0, status.question(), known == null ? "" : addressOf(sender)));
    }
  }

  void refused(Node member, Refusal reason) {
    var peer = candidates.get(member.name());
    if (peer != null) {
      candidates
          .refused(peer, reason)
          .ifPresentOrElse(p -> ask(List.of(p)), () -> correctStart(peer));
    }
  }

  private void correctStart(Peer peer) {
    if (candidates.queueBehind(peer)) {
      Election.LOG.info(
          "{} started after {}, although the clocks say otherwise, and gets in line behind it",
          candidates.localName(),
          peer.name());
      candidates.tell(status());
    }
  }

  private String addressOf(String name) {
    return node.node(name).map(Node::addressText).orElse("");
  }

  private Status status() {
    return status(0, 0, "");
  }

  private Status status(long question, long answer, String listedAs) {
    return new Status(
        candidates.startId(),
        candidates.start(),
        candidates.uptimeNanos(),
        role,
        released,
        question,
        answer,
        blindPeriods.informedNanos(),
        listedAs,
        history.all(),
        adopts,
        runsToPassOn.waiting());
  }
}
