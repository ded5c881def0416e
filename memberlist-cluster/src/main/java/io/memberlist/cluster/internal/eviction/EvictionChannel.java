package io.memberlist.cluster.internal.eviction;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.UntrustedText;
import io.memberlist.channel.Channel;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.channel.Gap;
import io.memberlist.channel.NodeWatcher;
import io.memberlist.channel.Refusal;
import io.memberlist.cluster.internal.eviction.CacheMessage.Evict;
import io.memberlist.cluster.internal.eviction.CacheMessage.LastHeard;
import io.memberlist.cluster.internal.eviction.Counters.Last;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

  /** The gaps of several senders arrive together when a cut ends, and should cause one clear. */
  private static final Duration GATHER = Duration.ofMillis(250);

  private static final Duration BETWEEN_CLEARS = Duration.ofSeconds(1);
  private static final Duration BETWEEN_SCANS = Duration.ofMillis(200);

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
  private final Debouncer<Reason> clears;
  private final Debouncer<Eviction> sentClears;
  private final Debouncer<KeyText> searches;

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
    this.clears = new Debouncer<>(channel, GATHER, BETWEEN_CLEARS, this::clear);
    this.sentClears =
        new Debouncer<>(channel, Duration.ZERO, BETWEEN_SCANS, (cache, all) -> caches.clear(cache));
    this.searches = new Debouncer<>(channel, Duration.ZERO, BETWEEN_SCANS, caches::search);
  }

  private void apply(Eviction eviction) {
    if (sentClears.isDue(eviction.cache())) {
      return;
    }
    var key = eviction.key();
    if (key == null) {
      sentClears.add(eviction.cache(), eviction);
    } else if (!caches.evict(eviction.cache(), key)) {
      searches.add(eviction.cache(), key);
    }
  }

  private void clearAll(Reason reason) {
    caches.names().forEach(cache -> clears.add(cache, reason));
  }

  private void clear(String cache, List<Reason> reasons) {
    clearedAt.put(cache, channel.nanoTime());
    caches.clear(cache);
    var first = reasons.get(0);
    listener.cleared(cache, channel.now(), first.cause, first.text);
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
      clears.add(cache, Reason.of(new Gap(reported.sender(), Gap.Cause.SENDER_FAILED)));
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

  /** Hands reports to the thread of the evictions. Their gaps mean nothing. */
  private final class Reports implements ChannelHandler {

    @Override
    public void received(String from, byte[] bytes) {
      channel.execute(() -> handler.received(from, bytes));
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
        clearAll(new Reason(Gap.Cause.DROPPED, text));
        return;
      }
      long now = channel.nanoTime();
      if (message instanceof Evict evict) {
        listener.received();
        counters.add(new Last(from, evict.cache(), evict.id(), now, false));
        if (caches.accepts(evict.cache())) {
          apply(evict.eviction());
        }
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
          clearAll(Reason.of(gap));
        }
        reports.senderEnded(gap.sender());
      } else if (gap.cause() == Gap.Cause.RESTARTED || !isExcluded(gap.sender())) {
        clearAll(Reason.of(gap));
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
      outOfTouchAt = null;
      clearedAt.clear();
      counters.clear();
      reports.membersChanged();
      clears.restart();
      sentClears.restart();
      searches.restart();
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
