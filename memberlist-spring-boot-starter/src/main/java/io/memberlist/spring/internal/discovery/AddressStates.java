package io.memberlist.spring.internal.discovery;

import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.spring.internal.discovery.RecentlyGone.Departure;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.cloud.client.ServiceInstance;

/**
 * The state of the member, or former member, at each HTTP address. Entries from other registries,
 * such as Eureka, are checked against it, because those registries learn of changes much later.
 * Immutable.
 */
final class AddressStates {

  /**
   * How long to avoid the address of a member that left. With its default caches, Eureka lists an
   * instance for 95 s after it deregisters.
   */
  private static final Duration LISTED_AFTER_LEAVING = Duration.ofMinutes(2);

  /**
   * The shortest time in which a new process could take over a departed member's address and
   * register.
   */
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

  /**
   * Returns the entries except those at the address of a member that refuses traffic, is avoided as
   * a suspect, or departed recently.
   */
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
   * Returns the entries to try when no other remains: those that merely stopped answering gossip.
   * If there are none, returns the one that departed longest ago, if that was over 5 s ago, because
   * a process that is not a member may now use its address.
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
