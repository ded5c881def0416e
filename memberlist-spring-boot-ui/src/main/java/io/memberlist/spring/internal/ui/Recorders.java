package io.memberlist.spring.internal.ui;

import io.memberlist.Memberlist;
import java.time.Clock;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Holds the {@link ViewRecorder} of every view. */
public final class Recorders {

  private final Map<String, ViewRecorder> byView = new ConcurrentHashMap<>();
  private final Clock clock;
  private volatile UnaryOperator<String> firstName = UnaryOperator.identity();

  /** Creates recorders that use the system clock. */
  public Recorders() {
    this(Clock.systemUTC());
  }

  Recorders(Clock clock) {
    this.clock = clock;
  }

  /** Returns the recorder of a view, creating it on first use. */
  public ViewRecorder of(String view) {
    return byView.computeIfAbsent(firstName.apply(view), name -> new ViewRecorder(clock));
  }

  /** Returns the recorder of the local view, which keeps it if its node is renamed at the join. */
  ViewRecorder ofLocal(String name, Supplier<Memberlist> node) {
    var recorder = of(name).listeningTo(node);
    firstName = view -> view.equals(node.get().config().name()) ? name : view;
    return recorder;
  }

  /** Adds an entry to the timeline of every view. */
  public void note(String kind, @Nullable String node, @Nullable String text) {
    byView.values().forEach(recorder -> recorder.note(kind, node, text));
  }

  /**
   * Records in every view a command that causes an incident.
   *
   * @param node the member that it harms, or null if it cuts the network
   */
  public void harm(@Nullable String node, String text) {
    byView.values().forEach(recorder -> recorder.harm(node, text));
  }

  /** Records a command that stops a member. Its own view records nothing until it restarts. */
  public void stop(String node, String text) {
    of(node).stop(node, text);
    harm(node, text);
  }

  /** Records a command that restarts a member. */
  public void restart(String node, String text) {
    repair(node, text);
    of(node).restart(node, text);
  }

  /**
   * Records in every view a command that ends the cause of an incident.
   *
   * @param node the member that it restarts, or null if it heals the network
   */
  public void repair(@Nullable String node, String text) {
    byView.values().forEach(recorder -> recorder.repair(node, text));
  }

  /** Records an unanswered probe in every view. */
  void unanswered(TrafficMonitor.FailedProbe failure) {
    byView.values().forEach(recorder -> recorder.unanswered(failure));
  }
}
