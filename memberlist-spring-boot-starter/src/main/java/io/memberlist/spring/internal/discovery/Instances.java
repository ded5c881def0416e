package io.memberlist.spring.internal.discovery;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.NodeState;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;

/** The service instances among the current members. Queries read a snapshot and never block. */
public final class Instances implements SmartInitializingSingleton {

  /** When suspected members count as instances. */
  public enum Suspects {
    /** Only if no instance of their service is alive. */
    FALLBACK,
    /** Always. */
    INCLUDE,
    /** Never. */
    EXCLUDE
  }

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.discovery");

  private final Memberlist memberlist;
  private final RecentlyGone recentlyGone;
  private final @Nullable Watched watched;
  private final LongAdder lastResortCalls = new LongAdder();
  private final WeakReference<Thread> creator = new WeakReference<>(Thread.currentThread());
  private volatile boolean startedOrWarned;
  private volatile @Nullable AddressStates addressStates;
  private final Suspects suspects;
  private volatile Index index = new Index(0, List.of(), Map.of(), Map.of());

  /**
   * Creates a view of the node's members. With {@code listUnavailable}, the discovery clients also
   * list unavailable instances.
   */
  Instances(Memberlist memberlist, Suspects suspects, boolean listUnavailable) {
    this(memberlist, suspects, listUnavailable, System::nanoTime);
  }

  Instances(Memberlist memberlist, Suspects suspects, boolean listUnavailable, LongSupplier nanos) {
    this.memberlist = memberlist;
    this.suspects = suspects;
    recentlyGone = new RecentlyGone(memberlist, nanos);
    watched = listUnavailable ? new Watched(memberlist, recentlyGone) : null;
  }

  /** Returns the instances of a service, ignoring case, sorted by node name. */
  public List<MemberlistServiceInstance> of(String serviceId) {
    return index().byService.getOrDefault(serviceId.toLowerCase(Locale.ROOT), List.of());
  }

  private static List<String> names(Map<String, List<MemberlistServiceInstance>> byService) {
    return byService.values().stream()
        .flatMap(List::stream)
        .map(MemberlistServiceInstance::getServiceId)
        .distinct()
        .sorted()
        .toList();
  }

  /** Returns what the discovery clients list, keyed by the service name in lower case. */
  Map<String, List<MemberlistServiceInstance>> listed() {
    return watched == null ? index().byService : watched.all();
  }

  List<MemberlistServiceInstance> listed(String serviceId) {
    var found = listed().getOrDefault(serviceId.toLowerCase(Locale.ROOT), List.of());
    warnIfTooEarly(serviceId, found);
    return found;
  }

  /**
   * Returns the names of the listed services. A lookup before the node starts causes a warning only
   * on the thread that creates the beans. On other threads it is normal: if the application also
   * uses Eureka, the gateway and health checks ask that early, and ask again later.
   */
  List<String> listedServices() {
    var found = names(listed());
    if (Thread.currentThread().equals(creator.get())) {
      warnIfTooEarly("all services", found);
    }
    return found;
  }

  boolean listsUnavailable() {
    return watched != null;
  }

  /** Explains once why a lookup before the node's first start has found nothing. */
  void warnIfTooEarly(String subject, List<?> found) {
    if (!startedOrWarned && found.isEmpty() && !available()) {
      startedOrWarned = true;
      log.warn(
          "A lookup of {} came before the memberlist node has started, and found no member. The node"
              + " starts after all beans have been created. Unless another registry lists the"
              + " other services, call them from an ApplicationRunner or on ApplicationReadyEvent,"
              + " not from a constructor, @PostConstruct or the start of a lifecycle bean.",
          subject);
    }
  }

  @Override
  public void afterSingletonsInstantiated() {
    creator.clear();
  }

  void nodeStarted() {
    startedOrWarned = true;
  }

  RecentlyGone recentlyGone() {
    return recentlyGone;
  }

  AddressStates addressStates() {
    var gone = recentlyGone.all();
    var last = addressStates;
    if (last == null || !last.isBasedOn(gone)) {
      last = new AddressStates(memberlist.members(), gone, suspects);
      addressStates = last;
    }
    return last;
  }

  void countLastResort() {
    lastResortCalls.increment();
  }

  /**
   * Returns how many calls were sent to the last known address of an instance that had stopped
   * answering gossip.
   */
  public long lastResortCalls() {
    return lastResortCalls.sum();
  }

  /**
   * Returns the index of the current members. The load balancer calls this for every request, so it
   * takes constant time while the membership version stays the same.
   */
  private Index index() {
    long version = memberlist.membershipVersion();
    var members = memberlist.members();
    var last = index;
    if (last.members == members && last.version == version) {
      return last;
    }
    if (version == 0) {
      // A mocked node always reports version 0, and its test may modify the list later.
      members = List.copyOf(members);
    }
    // Compare the members too, because a test that stubs members() on a spy changes them without
    // changing the version. The comparison is cheap for the lists of a real node.
    boolean unchanged = version == last.version && members.equals(last.members);
    var next =
        unchanged
            ? new Index(version, members, last.byNode, last.byService)
            : index(version, members, last);
    index = next;
    return next;
  }

  private Index index(long version, List<Node> members, Index last) {
    var byNode = new HashMap<Node, Entry>();
    var byService = new HashMap<String, List<MemberlistServiceInstance>>();
    for (int position = 0; position < members.size(); position++) {
      var node = members.get(position);
      var known = last.byNode.get(node);
      if (known == null && node.state() == NodeState.SUSPECT) {
        recentlyGone.note(node);
      }
      var instance = known == null ? toInstance(node) : known.instance;
      byNode.put(node, new Entry(position, instance));
      if (instance != null) {
        var service = instance.getServiceId().toLowerCase(Locale.ROOT);
        byService.computeIfAbsent(service, name -> new ArrayList<>()).add(instance);
      }
    }
    var byName = Comparator.comparing(MemberlistServiceInstance::getInstanceId);
    byService.replaceAll((service, all) -> filterSuspects(all).stream().sorted(byName).toList());
    return new Index(version, members, byNode, byService);
  }

  private record Index(
      long version,
      List<Node> members,
      Map<Node, Entry> byNode,
      Map<String, List<MemberlistServiceInstance>> byService) {}

  private record Entry(int position, @Nullable MemberlistServiceInstance instance) {}

  /**
   * Returns the index's copy of the node, whose round-trip time may be newer, or the argument if
   * the index has no equal node.
   */
  private Node withLatestRtt(Node node) {
    var last = index;
    var entry = last.byNode.get(node);
    return entry == null ? node : last.members.get(entry.position);
  }

  /** Returns a token that is replaced when a lookup finds changed members or round-trip times. */
  Object rttToken() {
    return index;
  }

  /** Returns whether the node has been started and has not stopped since. */
  boolean available() {
    return memberlist.status() != Memberlist.Status.STOPPED;
  }

  private @Nullable MemberlistServiceInstance toInstance(Node node) {
    var tags = node.tags();
    return !MemberlistServiceInstance.isUp(node)
        ? null
        : MemberlistServiceInstance.of(node, tags)
            .map(found -> found.withRttSource(this::withLatestRtt))
            .orElse(null);
  }

  private List<MemberlistServiceInstance> filterSuspects(
      List<MemberlistServiceInstance> instances) {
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
