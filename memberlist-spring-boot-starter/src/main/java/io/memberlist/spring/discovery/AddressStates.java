package io.memberlist.spring.discovery;

import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.spring.discovery.RecentlyGone.Departure;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.cloud.client.ServiceInstance;

/**
 * What the cluster knows about the processes at given addresses. Another registry learns of a
 * change much later, so its entries are checked against this. Immutable.
 */
final class AddressStates {

  /** Eureka's default caches together list an instance for 95 s after it has deregistered. */
  private static final Duration LISTED_AFTER_LEAVING = Duration.ofMinutes(2);

  /** No new process has taken over the address of a departed one and registered this soon. */
  private static final Duration FASTEST_RESTART = Duration.ofSeconds(5);

  private enum Member {
    REFUSING,
    SUSPECTED,
    READY
  }

  private final List<Departure> basis;
  private final Map<String, Member> members = new HashMap<>();
  private final Map<String, Departure> departed = new HashMap<>();

  AddressStates(List<Node> nodes, List<Departure> recentlyGone, Instances.Suspects suspects) {
    basis = recentlyGone;
    for (var node : nodes) {
      var member = standing(node, suspects);
      for (var address : Addresses.of(node)) {
        members.merge(address, member, (one, other) -> one.compareTo(other) > 0 ? one : other);
      }
    }
    for (var departure : recentlyGone) {
      departure.addresses().forEach(address -> departed.put(address, departure));
    }
  }

  private static Member standing(Node node, Instances.Suspects suspects) {
    if (!MemberlistServiceInstance.isUp(node)) {
      return Member.REFUSING;
    }
    return node.state() == NodeState.ALIVE || suspects == Instances.Suspects.INCLUDE
        ? Member.READY
        : Member.SUSPECTED;
  }

  @SuppressWarnings("ReferenceEquality") // the list keeps its identity until the members change
  boolean isBasedOn(List<Departure> recentlyGone) {
    return basis == recentlyGone;
  }

  /** Returns the entries against which nothing is known. */
  List<ServiceInstance> callable(List<ServiceInstance> entries) {
    return entries.stream().filter(entry -> isCallable(Addresses.of(entry))).toList();
  }

  private boolean isCallable(String address) {
    var member = members.get(address);
    if (member != null) {
      return member == Member.READY;
    }
    var departure = departed.get(address);
    if (departure == null) {
      return true;
    }
    boolean left = departure.node().state() == NodeState.LEFT;
    return departure.age().compareTo(left ? LISTED_AFTER_LEAVING : RecentlyGone.MEMORY) > 0;
  }

  /**
   * Returns the entries that are worth a try when nothing else remains: those that only fell
   * silent, or else the one that has been gone longest, where a process without the starter may
   * have started since.
   */
  List<ServiceInstance> doubtful(List<ServiceInstance> entries) {
    var silent = entries.stream().filter(entry -> isSilent(Addresses.of(entry))).toList();
    if (!silent.isEmpty()) {
      return silent;
    }
    return entries.stream()
        .filter(entry -> goneFor(entry).compareTo(FASTEST_RESTART) > 0)
        .max(Comparator.comparing(this::goneFor))
        .stream()
        .toList();
  }

  private boolean isSilent(String address) {
    var member = members.get(address);
    if (member != null) {
      return member == Member.SUSPECTED;
    }
    var departure = departed.get(address);
    return departure != null
        && departure.lost()
        && MemberlistServiceInstance.isUp(departure.node());
  }

  private Duration goneFor(ServiceInstance entry) {
    var address = Addresses.of(entry);
    var departure = departed.get(address);
    return departure == null || members.containsKey(address) ? Duration.ZERO : departure.age();
  }
}
