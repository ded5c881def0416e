package io.memberlist.sample.demo;

import io.memberlist.Memberlist;
import io.memberlist.sample.Note;
import io.memberlist.spring.cluster.ClusterEventCodec;
import io.memberlist.spring.cluster.ReceivedClusterEvent;
import io.memberlist.spring.internal.codec.RecordClusterEventCodec;
import io.memberlist.spring.internal.events.ClusterEventTypes;
import io.memberlist.spring.internal.events.ClusterEvents;
import io.memberlist.spring.internal.ui.Recorders;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.event.EventListener;

/**
 * Tracks which nodes of this process receive each {@link Note} event. One timeline entry per event
 * names the active nodes that received it. The entry is written when all have, or after five
 * seconds. A node that receives the event later gets an entry of its own.
 */
final class DemoEvents implements DisposableBean {

  private static final int MAX_EVENT_BYTES = 1 << 20;
  private static final int KEPT = 64;
  private static final long PATIENCE_SECONDS = 5;

  /** The nodes that have received one event. */
  private static final class Tally {
    private final String origin;
    private final String text;
    private final Set<String> known = new TreeSet<>();
    private boolean done;

    Tally(String origin, String text) {
      this.origin = origin;
      this.text = text;
    }
  }

  private final Recorders recorders;
  private final Supplier<Memberlist> own;
  private final Supplier<List<String>> observers;
  private final List<ClusterEventCodec> codecs;
  private final Map<String, Tally> tallies = new LinkedHashMap<>();
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(DemoEvents::thread);

  /**
   * Creates the tracker.
   *
   * @param own supplies the application's node lazily
   * @param observers supplies the names of the active nodes
   * @param codecs the application's event codecs
   */
  DemoEvents(
      Recorders recorders,
      Supplier<Memberlist> own,
      Supplier<List<String>> observers,
      List<ClusterEventCodec> codecs) {
    this.recorders = recorders;
    this.own = own;
    this.observers = observers;
    this.codecs = new ArrayList<>(codecs);
    this.codecs.add(new RecordClusterEventCodec());
  }

  private static Thread thread(Runnable task) {
    var thread = new Thread(task, "demo-events");
    thread.setDaemon(true);
    return thread;
  }

  /** Creates a demo node's {@link ClusterEvents}, with a listener that counts received notes. */
  ClusterEvents of(String name, Supplier<Memberlist> node) {
    return new ClusterEvents(
        node,
        () -> new ClusterEventTypes(List.of(Note.class)),
        () -> codecs,
        MAX_EVENT_BYTES,
        true,
        event -> {
          if (event instanceof ReceivedClusterEvent<?> received
              && received.getEvent() instanceof Note note) {
            received(name, received.getId(), received.getOrigin(), note.text());
          }
        });
  }

  /** Counts an event that the application's own node received. */
  @EventListener
  void received(ReceivedClusterEvent<Note> received) {
    received(
        own.get().config().name(),
        received.getId(),
        received.getOrigin(),
        received.getEvent().text());
  }

  private synchronized void received(String view, String id, String origin, String text) {
    var tally = tallies.get(id);
    if (tally == null) {
      tally = new Tally(origin, text);
      tallies.put(id, tally);
      if (tallies.size() > KEPT) {
        tallies.remove(tallies.keySet().iterator().next());
      }
      var open = tally;
      timer.schedule(() -> finish(open, observers.get()), PATIENCE_SECONDS, TimeUnit.SECONDS);
    }
    tally.known.add(view);
    if (tally.done) {
      recorders.note("event", view, "received “" + text + "” later");
    }
    var looking = observers.get();
    if (tally.known.containsAll(looking)) {
      finish(tally, looking);
    }
  }

  private synchronized void finish(Tally tally, List<String> looking) {
    if (!tally.done) {
      tally.done = true;
      var reached = looking.stream().filter(tally.known::contains).toList();
      var names = reached.isEmpty() ? "" : ": " + String.join(", ", reached);
      recorders.note(
          "event",
          tally.origin,
          "sent “%s”, received by %s of %s%s"
              .formatted(tally.text, reached.size(), looking.size(), names));
    }
  }

  @Override
  public void destroy() {
    timer.shutdownNow();
  }
}
