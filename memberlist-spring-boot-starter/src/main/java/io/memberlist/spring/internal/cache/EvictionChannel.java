package io.memberlist.spring.internal.cache;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.channel.Channel;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.channel.Gap;
import io.memberlist.channel.NodeWatcher;
import io.memberlist.channel.Refusal;
import io.memberlist.spring.internal.cache.CacheMessage.Evict;
import io.memberlist.spring.internal.cache.CacheMessage.LastHeard;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries evictions between members, and clears a cache when some may be missing. The channel is
 * its own, so that no listener of the application delays an eviction.
 */
public final class EvictionChannel implements AutoCloseable {

  /** Learns what happens on the channel, on the channel's thread. */
  public interface Listener {
    /** Says that another member's eviction has arrived. */
    default void received() {}

    /** Says that a cache was cleared because evictions may be missing. */
    default void cleared(String cache, Gap.Cause cause) {}

    /** Says how many evictions were sent as a clear, because too many had waited for the node. */
    default void replaced(long evictions) {}

    /** Returns whether a member without channels has any use for evictions. */
    default boolean isApplication(Node member) {
      return false;
    }

    /** Returns an eviction that a member without channels has to get in another way. */
    default void refused(Node member, Eviction eviction) {}
  }

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  /** The gaps of several senders arrive together when a cut ends, and should cause one clear. */
  private static final Duration GATHER = Duration.ofMillis(250);

  private static final Duration BETWEEN_CLEARS = Duration.ofSeconds(1);
  private static final Duration BETWEEN_SCANS = Duration.ofMillis(200);

  /** A report may overtake the eviction that it names, most of all when a cut ends. */
  private static final Duration OVERTAKING = Duration.ofMillis(500);

  /** A reported eviction seems later than it was, by the time that it and the report travelled. */
  private static final Duration TRAVEL = Duration.ofMillis(100);

  /** An eviction is recent for this long, or for ten probe intervals if those take longer. */
  private static final Duration SHORTLY = Duration.ofSeconds(10);

  private final Memberlist node;
  private final LocalCaches caches;
  private final EvictionSender evictionSender;
  private final Listener listener;
  private final Senders senders;
  private final UnheardEnds ends;
  private final Handler handler = new Handler();
  private final Channel channel;
  private final Channel reports;
  private final Witness witness;
  private final RollCall rollCall;
  private final Debouncer<Gap> clears;
  private final Debouncer<Eviction> sentClears;
  private final Debouncer<KeyText> searches;

  /** When each cache was last cleared for a gap, or the node started. */
  private final Map<String, Long> freshAt = new HashMap<>();

  private boolean malformedLogged;

  /** Opens the channel, through which the eviction sender sends from now on. */
  public static EvictionChannel open(
      Memberlist node, LocalCaches caches, EvictionSender evictionSender, Listener listener) {
    return Channel.open(
            node,
            "memberlist.caches",
            channel -> {
              var handler =
                  new EvictionChannel(node, channel, caches, evictionSender, listener).handler;
              evictionSender.connect(channel);
              channel.watch(handler);
              return handler;
            })
        .owner();
  }

  private EvictionChannel(
      Memberlist node,
      Channel channel,
      LocalCaches caches,
      EvictionSender evictionSender,
      Listener listener) {
    this.node = node;
    this.channel = channel;
    this.caches = caches;
    this.evictionSender = evictionSender;
    this.listener = listener;
    var probes = node.config().probeInterval().multipliedBy(10);
    var shortly = probes.compareTo(SHORTLY) > 0 ? probes : SHORTLY;
    this.senders = new Senders(shortly);
    this.ends = new UnheardEnds(node, shortly);

    this.reports = node.channel("memberlist.caches.reports", new Reports());
    this.witness = new Witness(node, channel, reports, senders, shortly.multipliedBy(6));
    this.rollCall = new RollCall(node, channel, ends::isLikeLocal, this::clearAllFor);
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

  private void clear(String cache, List<Gap> gaps) {
    freshAt.put(cache, channel.nanoTime());
    caches.clear(cache);
    var gap = gaps.get(0);
    listener.cleared(cache, gap.cause());
    var sender = gap.sender().replaceAll("\\p{Cntrl}", "?");
    log.warn(
        "Cleared cache '{}', which may have missed evictions: {}",
        cache,
        switch (gap.cause()) {
          case DROPPED -> "this instance was out of reach of " + sender + ", or too slow for it";
          case SENDER_FAILED -> sender + " went away, and may have been evicting";
          case NOT_OPEN -> sender + " sent them before this instance was listening";
          case RESTARTED -> "the node was stopped for a while";
        });
  }

  /** After a cut, the member list may show the end of an instance before its witness is back. */
  private boolean endedUnheard(Node member) {
    return !rollCall.isUnderWay() && ends.isUnheard(member, witness.awaySince(member.name()));
  }

  private void senderFailed(Gap gap, boolean anyCache) {
    var affected =
        anyCache ? caches.names() : senders.evictingBeforeFailure(gap.sender(), channel.nanoTime());
    affected.forEach(cache -> clears.add(cache, gap));
    witness.senderFailed(gap.sender());
  }

  private void clearAllFor(String gone) {
    caches.names().forEach(cache -> clears.add(cache, new Gap(gone, Gap.Cause.SENDER_FAILED)));
  }

  /** Clears a cache that lacks the reported eviction, and was not empty since. */
  private void compare(LastHeard last) {
    long at = channel.nanoTime() - last.ageNanos();
    if (lacks(last, at)) {
      channel.schedule(
          OVERTAKING,
          () -> {
            if (lacks(last, at)) {
              senders.heard(last.gone(), last.cache(), last.id(), at);
              clears.add(last.cache(), new Gap(last.gone(), Gap.Cause.SENDER_FAILED));
            }
          });
    }
  }

  private boolean lacks(LastHeard last, long at) {
    return !last.gone().equals(node.config().name())
        && !senders.has(last.gone(), last.cache(), last.id())
        && at - freshAt.getOrDefault(last.cache(), at) >= 0;
  }

  @Override
  public void close() {
    channel.close();
    reports.close();
    rollCall.close();
  }

  /** Hands the reports of witnesses to the thread of the evictions. */
  private final class Reports implements ChannelHandler {

    @Override
    public void received(String sender, byte[] bytes) {
      channel.execute(() -> handler.received(sender, bytes));
    }

    @Override
    public boolean maySend(Node member) {
      return false;
    }
  }

  private final class Handler implements ChannelHandler, NodeWatcher {

    /** The member that has left and whose gap comes next. By then a successor may have its name. */
    private @Nullable Node left;

    EvictionChannel owner() {
      return EvictionChannel.this;
    }

    @Override
    public void received(String sender, byte[] bytes) {
      CacheMessage message;
      try {
        message = CacheMessage.decode(bytes);
      } catch (IOException e) {
        if (!malformedLogged) {
          malformedLogged = true;
          log.warn("Ignoring malformed cache evictions: {}", e.toString());
        }
        return;
      }
      if (message instanceof Evict) {
        listener.received();
      }
      if (!caches.names().contains(message.cache())) {
        return;
      }
      if (message instanceof Evict evict) {
        long now = channel.nanoTime();
        senders.heard(sender, evict.cache(), evict.id(), now);
        witness.heard(sender, now);
        apply(evict.eviction());
      } else if (message instanceof LastHeard last) {
        compare(last);
      }
    }

    @Override
    public void missed(Gap gap) {
      if (gap.cause() == Gap.Cause.SENDER_FAILED) {
        var sender = left != null ? Optional.of(left) : node.node(gap.sender());
        left = null;
        senderFailed(gap, sender.filter(EvictionChannel.this::endedUnheard).isPresent());
        ends.ended(gap.sender(), channel.nanoTime());
      } else {
        caches.names().forEach(cache -> clears.add(cache, gap));
      }
    }

    @Override
    public void senderStopped(String sender) {
      witness.senderStopped(sender);
    }

    /**
     * The end of a member that was never heard evicting matters only if nobody could hear it. The
     * restart of a listed one does after any absence of this node, because it may have been the
     * last witness.
     */
    @Override
    public boolean maySend(Node member) {
      boolean listed = member.state() == NodeState.ALIVE || member.state() == NodeState.SUSPECT;
      boolean unseen =
          listed ? ends.wasAbsentAround(witness.awaySince(member.name())) : endedUnheard(member);
      boolean matters = unseen && ends.mayHaveCaches(member);
      left = matters && member.state() == NodeState.LEFT ? member : null;
      return matters;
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
      senders.clear();
      caches.names().forEach(cache -> freshAt.put(cache, channel.nanoTime() + TRAVEL.toNanos()));
      witness.started();
      rollCall.started();
      ends.started(channel.nanoTime());
      clears.restart();
      sentClears.restart();
      searches.restart();
      evictionSender.endRun();
      listener.replaced(evictionSender.flush());
    }

    @Override
    public void membersChanged() {
      witness.membersChanged();
      rollCall.membersChanged();
      ends.membersChanged(channel.nanoTime());
    }

    @Override
    public void outOfTouch() {
      ends.outOfTouch(channel.nanoTime());
    }

    @Override
    public void backInTouch(Duration silence) {
      rollCall.begin(silence);
    }

    /** The next start may send before it has told this watcher. */
    @Override
    public void stopping() {
      evictionSender.endRun();
    }
  }
}
