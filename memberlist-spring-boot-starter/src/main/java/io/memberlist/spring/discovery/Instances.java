package io.memberlist.spring.discovery;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.NodeState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The service instances among the current members. Queries read a snapshot and never block. */
public final class Instances {

  /** When suspected members count as instances. */
  public enum Suspects {
    /** Only if no other instance is alive. */
    FALLBACK,
    /** Always. */
    INCLUDE,
    /** Never. */
    EXCLUDE
  }

  private final Memberlist memberlist;
  private final Suspects suspects;
  private volatile Index index = new Index(List.of(), Map.of(), Map.of());

  /**
   * Reads the node's members.
   *
   * @param memberlist the node
   * @param suspects when suspected members count as instances
   */
  public Instances(Memberlist memberlist, Suspects suspects) {
    this.memberlist = memberlist;
    this.suspects = suspects;
  }

  /** Returns the instances of a service, ignoring case, sorted by node name. */
  public List<MemberlistServiceInstance> of(String serviceId) {
    return index().byService.getOrDefault(serviceId.toLowerCase(Locale.ROOT), List.of());
  }

  /** Returns the sorted names of the services that have instances. */
  public List<String> services() {
    return index().byService.values().stream()
        .flatMap(List::stream)
        .map(MemberlistServiceInstance::getServiceId)
        .distinct()
        .sorted()
        .toList();
  }

  /** Returns all instances, keyed by the service name in lower case. */
  public Map<String, List<MemberlistServiceInstance>> all() {
    return new TreeMap<>(index().byService);
  }

  /**
   * The load balancer asks on every request. The node returns the same list until something
   * changes, so comparing references is enough, and the index is never stale.
   */
  private Index index() {
    var members = memberlist.members();
    var last = index;
    if (last.members == members) {
      return last;
    }
    var byNode = new HashMap<Node, Optional<MemberlistServiceInstance>>();
    var byService = new HashMap<String, List<MemberlistServiceInstance>>();
    for (var node : members.stream().sorted(Comparator.comparing(Node::name)).toList()) {
      // usually only a round-trip time has changed, and the tags need not be parsed again
      var known = last.byNode.get(node);
      var instance = known == null ? callable(node, node.tags()) : known.map(same -> same.at(node));
      byNode.put(node, instance);
      if (instance.isPresent()) {
        var service = instance.get().getServiceId().toLowerCase(Locale.ROOT);
        byService.computeIfAbsent(service, name -> new ArrayList<>()).add(instance.get());
      }
    }
    byService.replaceAll((service, instances) -> List.copyOf(chosen(instances)));
    // copyOf keeps an immutable list, and never matches one that a test double may change
    var next = new Index(List.copyOf(members), byNode, byService);
    index = next;
    return next;
  }

  private record Index(
      List<Node> members,
      Map<Node, Optional<MemberlistServiceInstance>> byNode,
      Map<String, List<MemberlistServiceInstance>> byService) {}

  /** Whether the node takes part in a cluster at all. */
  public boolean available() {
    return memberlist.status() != Memberlist.Status.STOPPED;
  }

  private static Optional<MemberlistServiceInstance> callable(Node node, Map<String, String> tags) {
    return "0".equals(tags.get(ServiceTags.UP))
        ? Optional.empty()
        : MemberlistServiceInstance.of(node, tags);
  }

  private List<MemberlistServiceInstance> chosen(List<MemberlistServiceInstance> instances) {
    if (suspects == Suspects.INCLUDE) {
      return instances;
    }
    var alive =
        instances.stream()
            .filter(instance -> instance.getNode().state() == NodeState.ALIVE)
            .toList();
    return alive.isEmpty() && suspects == Suspects.FALLBACK ? instances : alive;
  }
}
