package io.memberlist.spring.internal.events;

import io.memberlist.Memberlist;
import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.cluster.ClusterEventsMissedEvent;
import io.memberlist.spring.internal.codec.RecordClusterEventCodec;
import io.memberlist.spring.internal.events.ClusterEventCounts.Outcome;
import io.memberlist.spring.internal.telemetry.Traces;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/** Cluster events on one node, without the cost of an application context. */
public final class EventMember {

  @ClusterEvent("note")
  public record Note(int number, String text) {}

  public final Memberlist node;
  public final ClusterEvents events;
  volatile Consumer<Note> listener = note -> {};

  /** The number of each note, and the sender and cause of each gap. */
  private final List<Object> heard = Collections.synchronizedList(new ArrayList<>());

  public EventMember(Memberlist node) {
    this(node, Traces.OFF);
  }

  EventMember(Memberlist node, Traces traces) {
    this.node = node;
    this.events =
        new ClusterEvents(
            () -> node,
            () -> new ClusterEventTypes(List.of(Note.class)),
            () -> List.of(new RecordClusterEventCodec()),
            Integer.MAX_VALUE,
            true,
            this::hear,
            traces);
    events.afterSingletonsInstantiated();
  }

  private void hear(Object event) {
    if (event instanceof Note note) {
      heard.add(note.number());
      listener.accept(note);
    } else if (event instanceof ClusterEventsMissedEvent missed) {
      heard.add(missed.getSender() + " " + missed.getCause());
    }
  }

  public static Note note(int number) {
    return new Note(number, "");
  }

  public List<Object> heard() {
    return List.copyOf(heard);
  }

  long count(Outcome outcome) {
    return events.counts().get(outcome);
  }
}
