package io.memberlist.spring.ui;

import java.time.Clock;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** A recorder for every view, and what they say together. */
public final class Recorders {

  private final Map<String, ViewRecorder> byView = new ConcurrentHashMap<>();
  private final Clock clock;

  /** With the system's clock. */
  public Recorders() {
    this(Clock.systemUTC());
  }

  Recorders(Clock clock) {
    this.clock = clock;
  }

  /** The recorder of that view; made at first use. */
  public ViewRecorder of(String view) {
    return byView.computeIfAbsent(view, name -> new ViewRecorder(clock));
  }

  /** Adds an entry to the time line of every view. */
  public void note(String kind, @Nullable String node, @Nullable String text) {
    byView.values().forEach(recorder -> recorder.note(kind, node, text));
  }

  /**
   * Tells every view that somebody did something to the network: an entry of the time line, and a
   * step of the incident that is open or begins soon.
   */
  public void network(String text) {
    byView.values().forEach(recorder -> recorder.network(text));
  }

  /**
   * Does nothing.
   *
   * @deprecated what all views know together comes from {@link ClusterViews#shared()}
   */
  @Deprecated
  public void killed(String node) {}

  /**
   * Does nothing.
   *
   * @deprecated what all views know together comes from {@link ClusterViews#shared()}
   */
  @Deprecated
  public void healed() {}

  /** Nobody answered a probe: every view of this process is told. */
  void unanswered(TrafficMonitor.FailedProbe failure) {
    byView.values().forEach(recorder -> recorder.unanswered(failure));
  }
}
