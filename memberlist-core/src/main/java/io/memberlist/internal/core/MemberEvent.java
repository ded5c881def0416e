package io.memberlist.internal.core;

import io.memberlist.Node;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An event for the application's delegates. */
public sealed interface MemberEvent {

  /** The ways in which a node can change. */
  enum Kind {
    JOIN,
    LEAVE,
    UPDATE,
    SUSPECT,
    RECOVER,
    REAP
  }

  /**
   * A node changed.
   *
   * @param kind what happened
   * @param node as it is after the change
   * @param accusers who could not reach it, for SUSPECT; else empty
   */
  record Change(Kind kind, Node node, List<String> accusers) implements MemberEvent {}

  /** Another node claimed the name of a known one. */
  record Conflict(Node existing, Node other) implements MemberEvent {}

  /** A probe was answered directly. */
  record PingComplete(Node node, Duration rtt, byte @Nullable [] payload) implements MemberEvent {}
}
