package io.memberlist.cluster.internal.coordinator;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.channel.Channel;
import io.memberlist.channel.Refusal;
import io.memberlist.cluster.internal.coordinator.Message.Status;
import java.util.Collection;
import java.util.List;

/** Keeps the other instances informed of this one's status, and asks for theirs. */
final class Conversation {

  private final Memberlist node;
  private final Channel channel;
  private final Peers peers;
  private final Ledger ledger;
  private final Doubt doubt;
  private final Bequest bequest;
  private final boolean inherits;

  private Role role = Role.WAITING;
  private boolean released;

  Conversation(
      Memberlist node,
      Channel channel,
      Peers peers,
      Ledger ledger,
      Doubt doubt,
      Bequest bequest,
      boolean inherits) {
    this.node = node;
    this.channel = channel;
    this.peers = peers;
    this.ledger = ledger;
    this.doubt = doubt;
    this.bequest = bequest;
    this.inherits = inherits;
  }

  void reset() {
    role = Role.WAITING;
    released = false;
  }

  /** Tells the others of a change of role. */
  void declare(Role newRole, boolean nowReleased) {
    boolean news = newRole != role;
    // The first in line may have started too late to hear of the hand-over from the predecessor.
    var first = nowReleased && !released ? peers.first(Peer::isInLine) : null;
    role = newRole;
    released = nowReleased;
    if (news) {
      peers.tell(status());
      bequest.toldAll();
    } else if (first != null && first.takesPart() && peers.isAhead(first)) {
      peers.tell(List.of(first.name()), status());
    }
  }

  /** Says goodbye, with the due times that have come since the retirement. */
  void declareEnd(boolean nowReleased) {
    if (role == Role.RETIRED && !bequest.waiting().isEmpty()) {
      peers.tell(status());
    }
    declare(Role.RETIRED, nowReleased);
  }

  /** Follows the member list, and greets the instances that are new. */
  void membersChanged() {
    node.node(peers.localName()).ifPresent(local -> ask(peers.refresh(local)));
  }

  void askAll() {
    ask(peers.all().stream().filter(Peer::takesPart).toList());
  }

  void ask(Collection<Peer> asked) {
    if (asked.isEmpty() || !channel.isRunning()) {
      return;
    }
    long question = channel.random().nextLong() | 1;
    for (var peer : asked) {
      peer.question = question;
      peers.tell(List.of(peer.name()), status(question, 0, addressOf(peer.name())));
    }
  }

  void received(String sender, Status status) {
    status.runs().forEach(ledger::add);
    if (status.role() == Role.RETIRED) {
      peers.retired(sender);
    }
    var known = peers.get(sender);
    boolean fresh = known != null && status.answer() != 0 && status.answer() == known.question;
    if (known != null) {
      var peer = peers.heard(known, status);
      if (status.question() != 0 || status.answer() != 0) {
        peer.overlooksLocal = !status.listedAs().equals(addressOf(peers.localName()));
      }
      correctStart(peer);
      // A question that was sent before the peer could take it will never be answered.
      if (!peer.introduced && !peer.askedBack) {
        peer.askedBack = true;
        ask(List.of(peer));
      }
    }
    doubt.heard(status, fresh);
    if (status.question() != 0) {
      if (known == null) {
        peers.askedByStranger(sender);
      }
      peers.tell(
          List.of(sender), status(0, status.question(), known == null ? "" : addressOf(sender)));
    }
  }

  void refused(Node member, Refusal reason) {
    var peer = peers.get(member.name());
    if (peer != null) {
      peers.refused(peer, reason).ifPresentOrElse(p -> ask(List.of(p)), () -> correctStart(peer));
    }
  }

  private void correctStart(Peer peer) {
    if (peers.queueBehind(peer)) {
      Election.LOG.info(
          "{} started after {}, although the clocks say otherwise, and gets in line behind it",
          peers.localName(),
          peer.name());
      peers.tell(status());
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
        peers.life(),
        peers.start(),
        peers.uptimeNanos(),
        role,
        released,
        question,
        answer,
        doubt.informedNanos(),
        listedAs,
        ledger.all(),
        inherits,
        bequest.waiting());
  }
}
