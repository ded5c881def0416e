package io.memberlist.cluster.internal.eviction;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.UntrustedText;
import io.memberlist.channel.Channel;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.channel.Gap;
import io.memberlist.channel.NodeWatcher;
import io.memberlist.channel.Refusal;
import io.memberlist.cluster.internal.eviction.CacheMessage.Echo;
import io.memberlist.cluster.internal.eviction.CacheMessage.Evict;
import io.memberlist.cluster.internal.eviction.CacheMessage.LastHeard;
import io.memberlist.cluster.internal.eviction.Counters.Last;
import io.memberlist.cluster.internal.standing.Channels;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Carries evictions between members, and clears a cache when some may be missing. The channel is
 * its own, so that no listener of the application delays an eviction.
 */
public final class EvictionChannel implements AutoCloseable {

  /** Learns what happens on the channel, on the channel's thread. */
  public interface Listener {
    /** Says that another member's eviction has arrived. */
    default void received() {}

    /**
     * Says that a cache was cleared because evictions may be missing.
     *
     * @param reason the cause in words, fit for a log
     */
    default void cleared(String cache, Instant time, Gap.Cause cause, String reason) {}

    /** Names the caches of one cause together, once all that were due have been cleared. */
    default void clearedTogether(List<String> caches, Gap.Cause cause, String reason) {}

    /** Says, on the thread of the events, that one has stopped waiting for a sender's evictions. */
    default void overtaken(String sender) {}

    /** Says how many evictions were sent as a clear, because too many had waited for the node. */
    default void replaced(long evictions) {}

    /** Returns whether a member without channels has any use for evictions. */
    default boolean isApplication(Node member) {
      return false;
    }

    /** Returns an eviction that a member without channels has to get in another way. */
    default void refused(Node member, Eviction eviction) {}
  }

  private record Reason(Gap.Cause cause, String text) {

    static Reason of(Gap gap) {
      var sender = UntrustedText.escape(gap.sender());
      return new Reason(
          gap.cause(),
          switch (gap.cause()) {
            case DROPPED -> "this instance was out of reach of " + sender + ", or too slow for it";
            case SENDER_FAILED -> sender + " went away, perhaps before sending its evictions";
            case NOT_OPEN -> sender + " sent them before this instance was listening";
            case RESTARTED -> "the node was stopped for a while";
          });
    }
  }

  /** Caches that may lack evictions. */
  private record Miss(Set<String> caches, Reason reason) {}

  /** All caches wait under one name, so that they are cleared together and in their order. */
  private static final String ALL = "";

  /** The gaps of several senders arrive together when a cut ends, and should cause one clear. */
  private static final Duration GATHER = Duration.ofMillis(250);

  private static final Duration BETWEEN_CLEARS = Duration.ofSeconds(1);

  /** A report may overtake the eviction that it names, most of all when a cut ends. */
  private static final Duration OVERTAKING = Duration.ofMillis(500);

  /** A reported eviction seems later than it was, by the time that it and the report travelled. */
  private static final Duration TRAVEL = Duration.ofMillis(100);

  /** For this many probe intervals after an absence, the end of a member may date from it. */
  private static final int CATCH_UP_PROBES = 60;

  private final Memberlist node;
  private final LocalCaches caches;
  private final EvictionPeers peers;
  private final EvictionSender sender;
  private final Listener listener;
  private final Counters counters = new Counters();
  private final Handler handler = new Handler();
  private final Channel channel;
  private final Channel reportChannel;
  private final Channel rollCall;
  private final CounterReports reports;
  private final Debouncer<Miss> clears;
  private final EvictionQueues queues;
  private final Progress progress = new Progress();

  /** When each cache was last cleared for missing evictions. */
  private final Map<String, Long> clearedAt = new HashMap<>();

  private long startedAt;
  private @Nullable Long outOfTouchAt;

  /** Opens the channel, through which the sender sends from now on. */
  public static EvictionChannel open(
      Memberlist node,
      LocalCaches caches,
      EvictionPeers peers,
      EvictionSender sender,
      Listener listener) {
    // The name is read anew each time, because a join replaces a name that is taken.
    Predicate<Node> isReceiver =
        each -> !each.name().equals(node.config().name()) && peers.sharesWith(each);
    return Channel.open(
            node,
            "memberlist.caches",
            channel -> {
              var opened = new EvictionChannel(node, channel, caches, peers, sender, listener);
              sender.connect(channel, channel.to(isReceiver));
              channel.watch(opened.handler);
              return opened.handler;
            })
        .owner();
  }

  private EvictionChannel(
      Memberlist node,
      Channel channel,
      LocalCaches caches,
      EvictionPeers peers,
      EvictionSender sender,
      Listener listener) {
    this.node = node;
    this.channel = channel;
    this.caches = caches;
    this.peers = peers;
    this.sender = sender;
    this.listener = listener;
    this.reportChannel = node.channel("memberlist.caches.reports", new Reports());
    // After a silence, members of the first release with channels ask here who has run throughout.
    // Without an answer they clear, as this version does; after a refusal they would not.
    this.rollCall = node.channel("memberlist.caches.roll-call", ChannelHandler.NONE);
    this.reports = new CounterReports(node, reportChannel, peers, counters);
    this.clears = new Debouncer<>(channel, GATHER, BETWEEN_CLEARS, (all, misses) -> clear(misses));
    this.queues = new EvictionQueues(channel, caches);
  }

  /** Returns what keeps the events of another channel of this node behind their evictions. */
  public EventGate gateFor(Channel events) {
    return new EventGate(events, this, node.config().channelBacklogBytes() / 8);
  }

  @Nullable Mark mark() {
    return sender.mark(peers.ownOnly());
  }

  /** Returns whether evictions up to a mark are yet to be applied. Any thread may call it. */
  boolean isBehind(String from, Mark mark, long markArrivedAt) {
    if (progress.hasApplied(from, mark, markArrivedAt)
        || isExcluded(from)
        || (mark.ownOnly() && node.node(from).filter(peers::isOtherApplication).isPresent())) {
      return false;
    }
    long pauseNanos = EventGate.LONGEST_WAIT.toNanos();
    if (progress.shouldAsk(from, mark.id(), channel.nanoTime(), pauseNanos)) {
      Channels.sendIfRunning(reportChannel, List.of(from), new Echo(mark.id()).encode());
    }
    return true;
  }

  CompletableFuture<?> nextChange() {
    return progress.nextChange();
  }

  void overtaken(String from) {
    listener.overtaken(from);
  }

  private void clearAll(Reason reason) {
    clears.add(ALL, new Miss(caches.names(), reason));
  }

  private void clearAll(Gap gap, Reason reason) {
    progress.missed(gap);
    clearAll(reason);
  }

  /** Clears each cache once, and ascribes that to the first of its misses. */
  private void clear(List<Miss> misses) {
    var reasons = new HashMap<String, Reason>();
    var firstOfCause = new HashMap<Gap.Cause, Reason>();
    for (var miss : misses) {
      firstOfCause.putIfAbsent(miss.reason.cause, miss.reason);
      miss.caches.forEach(cache -> reasons.putIfAbsent(cache, miss.reason));
    }
    var cleared = new LinkedHashMap<Reason, List<String>>();
    try {
      for (var cache : caches.names()) {
        var reason = reasons.get(cache);
        if (reason != null) {
          clearedAt.put(cache, channel.nanoTime());
          caches.clear(cache);
          listener.cleared(cache, channel.now(), reason.cause, reason.text);
          var first = firstOfCause.getOrDefault(reason.cause, reason);
          cleared.computeIfAbsent(first, unused -> new ArrayList<>()).add(cache);
        }
      }
    } finally {
      progress.cleared();
    }
    cleared.forEach((reason, names) -> listener.clearedTogether(names, reason.cause, reason.text));
  }

  /** Clears a cache that lacks the reported eviction, and was not empty since. */
  private void compare(Last reported) {
    if (counters.has(reported) || reported.sender().equals(node.config().name())) {
      return;
    }
    counters.add(reported); // This instance may be the one to report it to later members.
    var cache = reported.cache();
    long freshAt = clearedAt.getOrDefault(cache, startedAt + TRAVEL.toNanos());
    if (reported.at() - freshAt >= 0 && caches.names().contains(cache)) {
      var reason = Reason.of(new Gap(reported.sender(), Gap.Cause.SENDER_FAILED));
      clears.add(ALL, new Miss(Set.of(cache), reason));
    }
  }

  /** A sender may not be in the member list yet, or any more. */
  private boolean isExcluded(String member) {
    return node.node(member).filter(known -> !peers.sharesWith(known)).isPresent();
  }

  /**
   * Returns whether the end of a member can have cost an eviction. An application that was never
   * heard evicting a cache of this one counts only if this node could not have heard it.
   */
  private boolean mayHaveEvicted(Node member) {
    if (peers.isInstance(member)) {
      return true;
    }
    if (!peers.sharesWith(member)) {
      return false;
    }
    if (peers.isApplication(member) && wasRecentlyAbsent()) {
      return true;
    }
    var heard = counters.of(member.name());
    return !heard.isEmpty() && heard.stream().map(Last::cache).anyMatch(caches.names()::contains);
  }

  private boolean wasRecentlyAbsent() {
    long catchUpNanos = node.config().probeInterval().multipliedBy(CATCH_UP_PROBES).toNanos();
    return outOfTouchAt != null && channel.nanoTime() - outOfTouchAt <= catchUpNanos;
  }

  @Override
  public void close() {
    channel.close();
    reportChannel.close();
    rollCall.close();
  }

  /** Returns echoes, and hands reports to the thread of the evictions. Their gaps mean nothing. */
  private final class Reports implements ChannelHandler {

    @Override
    public void received(String from, byte[] bytes) {
      if (bytes.length > 0 && bytes[0] == CacheMessage.ECHO) {
        Channels.sendIfRunning(channel, List.of(from), bytes);
      } else {
        channel.execute(() -> handler.received(from, bytes));
      }
    }

    @Override
    public boolean maySend(Node member) {
      return false;
    }
  }

  private final class Handler implements ChannelHandler, NodeWatcher {

    EvictionChannel owner() {
      return EvictionChannel.this;
    }

    @Override
    public void received(String from, byte[] bytes) {
      if (isExcluded(from)) {
        return;
      }
      CacheMessage message;
      try {
        message = CacheMessage.decode(bytes);
      } catch (IOException e) {
        var text = "a message from " + UntrustedText.escape(from) + " could not be read";
        clearAll(new Gap(from, Gap.Cause.DROPPED), new Reason(Gap.Cause.DROPPED, text));
        return;
      }
      long now = channel.nanoTime();
      if (message instanceof Evict evict) {
        listener.received();
        counters.add(new Last(from, evict.cache(), evict.id(), now, false));
        if (caches.accepts(evict.cache())) {
          queues.add(from, evict.eviction(), progress.arrived(from, evict.id()));
        } else {
          progress.passed(from, evict.id());
        }
      } else if (message instanceof Echo echo) {
        progress.passed(from, echo.id());
      } else if (message instanceof LastHeard last) {
        var reported = new Last(last.gone(), last.cache(), last.id(), now - last.ageNanos(), true);
        if (!counters.has(reported)) {
          channel.schedule(OVERTAKING, () -> compare(reported));
        }
      }
    }

    @Override
    public void missed(Gap gap) {
      if (gap.cause() == Gap.Cause.SENDER_FAILED) {
        if (node.node(gap.sender()).map(EvictionChannel.this::mayHaveEvicted).orElse(true)) {
          clearAll(gap, Reason.of(gap));
        }
        reports.senderEnded(gap.sender());
      } else if (gap.cause() == Gap.Cause.RESTARTED || !isExcluded(gap.sender())) {
        clearAll(gap, Reason.of(gap));
      }
    }

    @Override
    public void senderStopped(String stopped) {
      reports.senderEnded(stopped);
    }

    @Override
    public boolean maySend(Node member) {
      return mayHaveEvicted(member);
    }

    @Override
    public void refused(Node member, Refusal reason, Iterable<byte[]> messages) {
      if (reason != Refusal.NO_CHANNELS || !listener.isApplication(member)) {
        return;
      }
      for (var message : messages) {
        try {
          if (CacheMessage.decode(message) instanceof Evict evict) {
            listener.refused(member, evict.eviction());
          }
        } catch (IOException e) {
          throw new IllegalStateException("this node wrote the message", e);
        }
      }
    }

    @Override
    public void started() {
      startedAt = channel.nanoTime();
      progress.started(startedAt);
      outOfTouchAt = null;
      clearedAt.clear();
      counters.clear();
      reports.membersChanged();
      clears.restart();
      queues.restart();
      sender.endRun();
      listener.replaced(sender.flush());
    }

    @Override
    public void membersChanged() {
      reports.membersChanged();
    }

    @Override
    public void outOfTouch() {
      outOfTouchAt = channel.nanoTime();
    }

    @Override
    public void backInTouch(Duration silence) {
      var text = "this instance heard no other for " + silence.toSeconds() + " s";
      clearAll(new Reason(Gap.Cause.DROPPED, text));
    }

    /** The next start may send before it has told this watcher. */
    @Override
    public void stopping() {
      sender.endRun();
    }
  }
}
