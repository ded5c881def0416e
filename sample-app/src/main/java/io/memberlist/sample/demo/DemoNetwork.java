package io.memberlist.sample.demo;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Which demo nodes can reach each other, by their ports on the loopback interface. */
final class DemoNetwork {

  private static final int REMEMBERED = 256;

  private record Arrival(int from, long nanos) {}

  private final Map<Integer, Deque<Arrival>> arrivals = new ConcurrentHashMap<>();
  private volatile Map<Integer, Integer> groupByPort = Map.of();
  private volatile List<List<String>> groups = List.of();

  /** Cuts the network; nodes of no group reach everybody. */
  void cut(List<List<String>> groups, Map<String, Integer> ports) {
    var byPort = new LinkedHashMap<Integer, Integer>();
    for (int i = 0; i < groups.size(); i++) {
      for (var name : groups.get(i)) {
        byPort.put(ports.getOrDefault(name, 0), i);
      }
    }
    this.groups = groups.stream().map(List::copyOf).toList();
    groupByPort = byPort;
  }

  /** A packet of the node at one port has reached the node at another one. */
  void arrived(int port, int from) {
    var packets = arrivals.computeIfAbsent(port, key -> new ArrayDeque<>());
    synchronized (packets) {
      packets.addLast(new Arrival(from, System.nanoTime()));
      if (packets.size() > REMEMBERED) {
        packets.removeFirst();
      }
    }
  }

  /**
   * Who told a node something: whose packet was the last before it knew, of those who knew.
   *
   * @param known by port, since when
   * @return its port; 0 if it heard of it in another way
   */
  int gossipSender(int port, long nanos, Map<Integer, Long> known) {
    var packets = arrivals.getOrDefault(port, new ArrayDeque<>());
    synchronized (packets) {
      for (var last = packets.descendingIterator(); last.hasNext(); ) {
        var packet = last.next();
        if (packet.nanos <= nanos
            && known.getOrDefault(packet.from, Long.MAX_VALUE) < packet.nanos) {
          return packet.from;
        }
      }
    }
    return 0;
  }

  void heal() {
    groupByPort = Map.of();
    groups = List.of();
  }

  List<List<String>> groups() {
    return groups;
  }

  boolean separates(int port, int other) {
    var byPort = groupByPort;
    var group = byPort.get(port);
    var otherGroup = byPort.get(other);
    return group != null && otherGroup != null && !group.equals(otherGroup);
  }
}
