package io.memberlist.sample.demo;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Tracks the simulated partition and recent packet arrivals. Nodes are identified by port. */
final class DemoNetwork {

  private static final int REMEMBERED = 256;

  private record Arrival(int from, long nanos) {}

  private final Map<Integer, Deque<Arrival>> arrivals = new ConcurrentHashMap<>();
  private volatile Map<Integer, Integer> groupByPort = Map.of();
  private volatile List<List<String>> groups = List.of();

  /** Partitions the network. A node that is in no group can still reach all others. */
  synchronized void cut(List<List<String>> groups, Map<String, Integer> ports) {
    var byPort = new LinkedHashMap<Integer, Integer>();
    for (int i = 0; i < groups.size(); i++) {
      for (var name : groups.get(i)) {
        byPort.put(ports.getOrDefault(name, 0), i);
      }
    }
    this.groups = groups.stream().map(List::copyOf).toList();
    groupByPort = byPort;
  }

  /** Records that the node at {@code port} received a packet from the node at {@code from}. */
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
   * Guesses who told the node at {@code port} about a change that it learned at {@code nanos}: the
   * sender of the last packet before then from a node that already knew.
   *
   * @param known when each node learned of the change, by port
   * @return the sender's port, or 0 if no packet matches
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

  /** Puts a new node into the group of a neighbour, so that it does not bridge the partition. */
  synchronized void add(String name, String neighbour, Map<String, Integer> ports) {
    var grown = groups.stream().<List<String>>map(ArrayList::new).toList();
    grown.stream().filter(group -> group.contains(neighbour)).forEach(group -> group.add(name));
    cut(grown, ports);
  }

  synchronized void heal() {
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
