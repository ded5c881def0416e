package io.memberlist.test;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.memberlist.test.Notice.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The membership events reported by the nodes of a cluster, in order. The history grows while the
 * cluster runs; filtered histories are snapshots. Thread-safe.
 */
public final class EventHistory {

  private final List<Notice> notices;

  EventHistory() {
    this(new ArrayList<>());
  }

  private EventHistory(List<Notice> notices) {
    this.notices = notices;
  }

  synchronized void add(Notice notice) {
    notices.add(notice);
    notifyAll();
  }

  /** Waits until an event is added or the timeout elapses. */
  synchronized void awaitEvent(long nanos) throws InterruptedException {
    wait(Math.max(1, NANOSECONDS.toMillis(nanos)));
  }

  /** Returns all events recorded so far, in order. */
  public synchronized List<Notice> all() {
    return List.copyOf(notices);
  }

  /** Returns the events reported by the given node. */
  public EventHistory seenBy(String observer) {
    return filter(notice -> notice.observer().equals(observer));
  }

  /** Returns the events about the given member. */
  public EventHistory about(String subject) {
    return filter(notice -> notice.subject().name().equals(subject));
  }

  /** Returns the events of the given kind. */
  public EventHistory of(Kind kind) {
    return filter(notice -> notice.kind() == kind);
  }

  private EventHistory filter(Predicate<Notice> predicate) {
    return new EventHistory(new ArrayList<>(all().stream().filter(predicate).toList()));
  }

  /** Discards all events recorded so far. */
  public synchronized void clear() {
    notices.clear();
  }

  /** Returns the events, one per line. */
  @Override
  public String toString() {
    return String.join("\n", all().stream().map(Notice::toString).toList());
  }
}
