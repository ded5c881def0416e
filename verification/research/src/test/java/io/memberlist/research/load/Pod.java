package io.memberlist.research.load;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import io.memberlist.Delegate;
import io.memberlist.EventDelegate;
import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.Tags;
import io.memberlist.channel.Channel;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.channel.Gap;
import io.memberlist.cluster.Coordinator;
import io.memberlist.cluster.ManagedOwnership;
import io.memberlist.cluster.Ownership;
import io.memberlist.cluster.internal.eviction.Eviction;
import io.memberlist.cluster.internal.eviction.EvictionChannel;
import io.memberlist.cluster.internal.eviction.EvictionPeers;
import io.memberlist.cluster.internal.eviction.EvictionSender;
import io.memberlist.cluster.internal.eviction.KeyText;
import io.memberlist.cluster.internal.eviction.LocalCaches;
import io.memberlist.internal.channel.LateShutdown;
import io.memberlist.simulator.node.SimNode;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * An instance with a cache, events, a job and ownership, which starts and stops in the same steps
 * as one with the starter. No step blocks, so that several pods can stop at the same time.
 */
final class Pod implements LocalCaches, EvictionChannel.Listener, EvictionPeers, ChannelHandler {

  private static final Duration POLL = ofMillis(10);

  final String name;
  final SimNode machine;
  final Memberlist node;

  /** The rows that have been changed elsewhere, and are still in the cache. */
  final Set<String> stale = new HashSet<>();

  boolean joined;
  boolean stopping;
  boolean gone;

  private final Fleet fleet;
  private final EvictionSender evictions = new EvictionSender();
  private final Channel events;
  private Coordinator coordinator;
  private ManagedOwnership ownership;

  Pod(Fleet fleet, SimNode machine, String name) {
    this.fleet = fleet;
    this.machine = machine;
    this.name = name;
    var meta = Tags.encode(Map.of("boot.app", "shop", "boot.life", name));
    var tags =
        new Delegate() {
          @Override
          public byte[] nodeMeta(int limit) {
            return meta;
          }
        };
    var failures =
        new EventDelegate() {
          @Override
          public void notifyLeave(Node member) {
            if (member.state() == NodeState.DEAD) {
              fleet.failures.add(member.name());
            }
          }
        };
    var config = machine.config().toBuilder().name(name).rejoinSeeds(() -> Fleet.SEEDS);
    node = machine.memberlist(config.delegate(tags).events(failures).build());
    EvictionChannel.open(node, this, this, evictions, this);
    events = node.channel("memberlist.events", this);
    if (fleet.coordinating) {
      var builder = Coordinator.builder(node).joinWait(Duration.ofMinutes(1), () -> !joined);
      coordinator = builder.build();
      ownership = Ownership.builder(node, "shop").build();
    }
  }

  void join() {
    machine.join(
        Fleet.SEEDS,
        ofSeconds(10),
        result -> {
          if (result.others() == 0 && node.numMembers() < 2 && fleet.serving().size() > 1) {
            fleet.after(fleet.between(1000, 2000), this::join);
          } else {
            joined = true;
            if (fleet.coordinating) {
              ownership.setReady(true);
            }
            // The starter announces further tags while the application starts.
            fleet.after(fleet.between(0, 2000), this::announce);
            fleet.after(fleet.between(0, 2000), this::announce);
          }
        });
  }

  private void announce() {
    if (!gone && !stopping) {
      machine.updateNode();
    }
  }

  void evict(String row) {
    evictions.send(new Eviction("prices", new KeyText("text", row)));
  }

  void publish(String row) {
    events.send(row.getBytes(UTF_8));
  }

  void jobIsDue(long second) {
    Consumer<Coordinator.Turn> run =
        turn -> {
          fleet.runs.add(second);
          fleet.after(ofMillis(50), turn::close);
        };
    var unused =
        coordinator
            .due("job", Instant.ofEpochSecond(second), run)
            .thenAccept(turn -> turn.ifPresent(run));
  }

  /** Hands the job over, leaves, serves its last requests, shuts down, and loses its network. */
  void stop(Duration lastRequests) {
    stopping = true;
    ownership.setReady(false);
    when(coordinator.handOver()::isDone, ofSeconds(1), () -> leave(lastRequests));
  }

  private void leave(Duration lastRequests) {
    LateShutdown.keepMembersCurrent(node);
    when(machine.leave()::done, ofSeconds(5), () -> fleet.after(lastRequests, this::exit));
  }

  private void exit() {
    joined = false;
    node.shutdown();
    vanish();
  }

  void vanish() {
    gone = true;
    machine.powerOff();
  }

  private void when(BooleanSupplier done, Duration limit, Runnable next) {
    if (done.getAsBoolean() || !limit.isPositive()) {
      next.run();
    } else {
      fleet.after(POLL, () -> when(done, limit.minus(POLL), next));
    }
  }

  @Override
  public Set<String> names() {
    return Set.of("prices");
  }

  @Override
  public void clear(String cache) {
    stale.clear();
  }

  @Override
  public boolean evict(String cache, KeyText key) {
    stale.remove(key.text());
    return true;
  }

  @Override
  public void search(String cache, List<KeyText> keys) {
    throw new AssertionError("every key is found at once");
  }

  @Override
  public void cleared(String cache, Instant time, Gap.Cause cause, String reason) {
    if (!stopping) {
      fleet.losses.add(name + " clears its cache: " + reason);
    }
  }

  @Override
  public void received(String sender, byte[] event) {}

  @Override
  public void missed(Gap gap) {
    if (!stopping) {
      fleet.losses.add(name + " has missed events: " + gap);
    }
  }

  @Override
  public boolean isInstance(Node member) {
    return true;
  }

  @Override
  public boolean isApplication(Node member) {
    return true;
  }

  @Override
  public boolean sharesWith(Node member) {
    return true;
  }

  @Override
  public boolean ownOnly() {
    return true;
  }
}
