package io.memberlist.spring.cluster;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.memberlist.Node;
import io.memberlist.cluster.Ownership;
import io.memberlist.cluster.OwnershipChange;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.context.ApplicationEvent;

/**
 * Published when keys may have moved: when the instances change, and when this one gives up or
 * takes over keys. Keys cannot be listed, so ask {@link Ownership#isMine} about the ones you need.
 * Changes that happen while a listener is busy are merged into one event.
 *
 * <p>An instance with a listener for this type takes a share of the keys.
 */
public final class OwnershipChangedEvent extends ApplicationEvent {
  private static final long serialVersionUID = 1L;

  @JsonIgnore private final OwnershipChange change;

  /** Creates an event for a change of the given ownership. */
  public OwnershipChangedEvent(Ownership source, OwnershipChange change) {
    super(source);
    this.change = change;
  }

  @JsonIgnore
  @Override
  public Object getSource() {
    return super.getSource();
  }

  /** Returns the ownership that has changed. */
  @JsonIgnore
  public Ownership getOwnership() {
    return (Ownership) getSource();
  }

  /** Returns the instances among which the keys are now divided, sorted by name. */
  @JsonProperty
  public List<Node> getInstances() {
    return change.instances();
  }

  /** Returns the shards of the named set that this instance has taken over since the last event. */
  public Set<Integer> gained(String shards) {
    return change.gained().getOrDefault(shards, Set.of());
  }

  /** Returns the shards of the named set that this instance has given up since the last event. */
  public Set<Integer> lost(String shards) {
    return change.lost().getOrDefault(shards, Set.of());
  }

  @JsonProperty
  Map<String, Set<Integer>> getGained() {
    return change.gained();
  }

  @JsonProperty
  Map<String, Set<Integer>> getLost() {
    return change.lost();
  }

  @Override
  public String toString() {
    return "OwnershipChangedEvent[instances=%s, gained=%s, lost=%s]"
        .formatted(change.instances(), change.gained(), change.lost());
  }
}
