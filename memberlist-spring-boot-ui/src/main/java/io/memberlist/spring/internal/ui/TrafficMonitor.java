package io.memberlist.spring.internal.ui;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.ProbeTrace;
import io.memberlist.ProbeTrace.Outcome;
import io.memberlist.TrafficObserver;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Observes the messages of the nodes in this process and samples them for the page. The nodes have
 * no observer while no page is open.
 */
final class TrafficMonitor {

  /** The delay with which the page draws each further stage of a failed probe. */
  private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(450);

  /**
   * A probe that was answered neither directly nor indirectly.
   *
   * @param end epoch milliseconds
   */
  record FailedProbe(String by, ProbeTrace trace, long end) {}

  private final MessageBuffer messages = new MessageBuffer();
  private final Queue<FailedProbe> failures = new ConcurrentLinkedQueue<>();
  private final Map<Memberlist, NodeObserver> watched = new IdentityHashMap<>();
  private volatile boolean sampling;
  private long lastNanos = System.nanoTime();

  /**
   * Observes every view, including those added since the last call.
   *
   * @param sample whether any page shows individual messages
   */
  synchronized void watch(ClusterViews views, boolean sample) {
    sampling = sample;
    var current = new IdentityHashMap<Memberlist, NodeObserver>();
    for (var view : views.views()) {
      var known = watched.remove(view.memberlist());
      var watcher = known == null ? new NodeObserver(view.name(), views.all()) : known;
      if (known == null) {
        view.memberlist().observe(watcher);
      }
      current.put(view.memberlist(), watcher);
    }
    watched.keySet().forEach(gone -> gone.observe(null));
    watched.clear();
    watched.putAll(current);
  }

  /** Removes the observers and discards what they collected. */
  synchronized void stop() {
    sampling = false;
    watched.keySet().forEach(memberlist -> memberlist.observe(null));
    watched.clear();
    messages.drain();
    failures.clear();
  }

  /** Returns and removes the failed probes. */
  List<FailedProbe> failures() {
    var drained = new ArrayList<FailedProbe>();
    for (var failure = failures.poll(); failure != null; failure = failures.poll()) {
      drained.add(failure);
    }
    return drained;
  }

  /**
   * Returns the data of a {@code traffic} event, or null if no message was seen since the last
   * call.
   *
   * @param now epoch milliseconds
   */
  @Nullable String sample(ClusterViews views, long now) {
    long nanos = System.nanoTime();
    long begin = lastNanos;
    lastNanos = nanos;
    var drained = messages.drain();
    var shown = resolveNames(drained.kept(), views);
    if (shown.isEmpty()) {
      return null;
    }
    long beginMillis = now - TimeUnit.NANOSECONDS.toMillis(nanos - begin);
    return TrafficSample.json(beginMillis, begin, shown.size() + drained.lost(), shown);
  }

  /**
   * Names each message's peer, and drops messages of unknown peers and those that both ends
   * observed.
   */
  private static List<ObservedMessage> resolveNames(
      List<ObservedMessage> seen, ClusterViews views) {
    var own = views.views().stream().map(ClusterViews.View::name).toList();
    var names = new AddressIndex(views.views().getFirst().memberlist().allNodes());
    return seen.stream()
        .map(message -> message.withPeerName(names.of(message)))
        .filter(message -> message.from() != null && message.to() != null)
        .filter(message -> !message.inbound() || !own.contains(message.from()))
        .toList();
  }

  /** Looks up member names by address. */
  private static final class AddressIndex {

    private final Map<InetSocketAddress, String> byAddress = new HashMap<>();
    private final Map<InetAddress, List<String>> byHost = new HashMap<>();

    AddressIndex(List<Node> nodes) {
      for (var node : nodes) {
        byAddress.put(node.address(), node.name());
        byHost
            .computeIfAbsent(node.address().getAddress(), host -> new ArrayList<>())
            .add(node.name());
      }
    }

    /**
     * An incoming stream has an ephemeral port, so it is matched only if its host has one member.
     */
    @Nullable String of(ObservedMessage seen) {
      var address = seen.address();
      if (address == null) {
        return null;
      }
      var name = byAddress.get(address);
      if (name != null || !seen.inbound() || seen.kind() != ObservedMessage.EXCHANGE) {
        return name;
      }
      var ofHost = byHost.getOrDefault(address.getAddress(), List.of());
      return ofHost.size() == 1 ? ofHost.getFirst() : null;
    }
  }

  /** Records the traffic of one node, on that node's threads. */
  private final class NodeObserver implements TrafficObserver {

    private final String localName;
    private final boolean allViews;

    NodeObserver(String own, boolean all) {
      this.localName = own;
      this.allViews = all;
    }

    @Override
    public void sent(Kind kind, @Nullable String peer, InetSocketAddress to, int bytes) {
      switch (kind) {
        case GOSSIP -> add(ObservedMessage.GOSSIP, localName, peer, to, false);
        case EXCHANGE -> add(ObservedMessage.EXCHANGE, localName, peer, to, false);
        case APPLICATION -> add(ObservedMessage.USER, localName, peer, to, false);
        default -> {} // probed() reports pings together with their outcome
      }
    }

    @Override
    public void received(Kind kind, @Nullable String peer, InetSocketAddress from, int bytes) {
      switch (kind) {
        case PING -> add(ObservedMessage.PING, peer, localName, from, true);
        case INDIRECT_PING -> add(ObservedMessage.INDIRECT, peer, localName, from, true);
        case GOSSIP -> add(ObservedMessage.GOSSIP, peer, localName, from, true);
        case EXCHANGE -> add(ObservedMessage.EXCHANGE, peer, localName, from, true);
        case APPLICATION -> add(ObservedMessage.USER, peer, localName, from, true);
        default -> {}
      }
    }

    private void add(
        char kind,
        @Nullable String from,
        @Nullable String to,
        InetSocketAddress address,
        boolean heard) {
      if (sampling) {
        messages.add(new ObservedMessage(System.nanoTime(), kind, from, to, address, heard, true));
      }
    }

    @Override
    public void probed(ProbeTrace trace) {
      long now = System.nanoTime();
      if (trace.outcome() == Outcome.UNANSWERED) {
        failures.add(new FailedProbe(localName, trace, System.currentTimeMillis()));
      }
      if (!sampling || trace.outcome() == Outcome.NOT_SENT) {
        return;
      }
      probe(
          now,
          ObservedMessage.PING,
          localName,
          trace.target(),
          trace.outcome() == Outcome.ANSWERED);
      for (var helper : trace.helpers()) {
        probe(now + STEP_NANOS, ObservedMessage.INDIRECT, localName, helper, true);
        if (allViews && trace.outcome() == Outcome.UNANSWERED) {
          probe(now + 2 * STEP_NANOS, ObservedMessage.INDIRECT, helper, trace.target(), false);
        }
      }
    }

    private void probe(long nanos, char kind, String from, String to, boolean arrived) {
      messages.add(new ObservedMessage(nanos, kind, from, to, null, false, arrived));
    }
  }
}
