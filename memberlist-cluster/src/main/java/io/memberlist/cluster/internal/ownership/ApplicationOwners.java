package io.memberlist.cluster.internal.ownership;

import io.memberlist.Node;
import io.memberlist.channel.Channel;
import io.memberlist.cluster.Owners;
import io.memberlist.cluster.Shards;
import io.memberlist.cluster.internal.CodeRun;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;

/**
 * This node's view of one application: its instances that are ready to own keys, and the named sets
 * of shards that local callers have requested for it.
 */
final class ApplicationOwners implements Owners {

  private record View(List<Node> instances, Division division) {
    static final View EMPTY = new View(List.of(), Division.NOBODY);

    Optional<Node> instance(int index) {
      return index < 0 ? Optional.empty() : Optional.of(instances.get(index));
    }
  }

  private final Channel channel;
  private final Function<ShardSet, Set<Integer>> share;
  private final Runnable mineCalled;
  private final Runnable shardsAdded;
  private final Map<String, NamedShards> shards = new ConcurrentSkipListMap<>();
  private final CompletableFuture<Void> known = new CompletableFuture<>();
  private volatile View view = View.EMPTY;

  ApplicationOwners(
      Channel channel,
      Function<ShardSet, Set<Integer>> share,
      Runnable mineCalled,
      Runnable shardsAdded) {
    this.channel = channel;
    this.share = share;
    this.mineCalled = mineCalled;
    this.shardsAdded = shardsAdded;
  }

  /** Sets the instances among which keys and shards are divided. They must be sorted by name. */
  void update(List<Node> instances) {
    var names = instances.stream().map(Node::name).toList();
    var division = view.division;
    view =
        new View(
            List.copyOf(instances),
            names.equals(division.names()) ? division : new Division(names));
  }

  Division division() {
    return view.division;
  }

  boolean isKnown() {
    return known.isDone();
  }

  void markKnown() {
    known.complete(null);
  }

  List<Shards> allShards() {
    return List.copyOf(shards.values());
  }

  List<ShardSet> shardSets() {
    return shards.values().stream().map(each -> each.set).toList();
  }

  private View view() {
    return channel.isRunning() ? view : View.EMPTY;
  }

  @Override
  public Optional<Node> ownerOf(String key) {
    var current = view();
    return current.instance(current.division.ownerOf(Hash.ofKey(key)));
  }

  @Override
  public List<Node> instances() {
    return view().instances;
  }

  @Override
  public CompletionStage<Void> whenKnown() {
    return known.minimalCompletionStage();
  }

  @Override
  public Shards shards(String name, int count) {
    var set = new ShardSet(name, count);
    var found = shards.get(name);
    if (found == null) {
      found = add(set);
      shardsAdded.run();
    }
    if (found.count() != count) {
      throw new IllegalArgumentException(
          ("The shards \"%s\" are in use with a count of %s, so they cannot also have %s; use one"
                  + " count, or another name")
              .formatted(name, found.count(), count));
    }
    return found;
  }

  private synchronized NamedShards add(ShardSet set) {
    if (shards.size() >= ShardSet.MOST_SETS && !shards.containsKey(set.name())) {
      throw new IllegalArgumentException(
          ("There are already %s names of shards, so \"%s\" cannot be added; for many things that"
                  + " each need an owner, use keys")
              .formatted(ShardSet.MOST_SETS, set.name()));
    }
    return shards.computeIfAbsent(set.name(), name -> new NamedShards(set));
  }

  @Override
  public String toString() {
    return "Owners[instances=" + instances() + "]";
  }

  private final class NamedShards implements Shards {

    private final ShardSet set;

    NamedShards(ShardSet set) {
      this.set = set;
    }

    @Override
    public String name() {
      return set.name();
    }

    @Override
    public int count() {
      return set.count();
    }

    @Override
    public Set<Integer> mine() {
      CodeRun.askedForWork();
      mineCalled.run();
      return share.apply(set);
    }

    @Override
    public Optional<Node> ownerOf(int shard) {
      if (shard < 0 || shard >= count()) {
        throw new IllegalArgumentException(
            "The shards \"%s\" are numbered 0 to %s, so there is no shard %s"
                .formatted(name(), count() - 1, shard));
      }
      var current = view();
      return current.instance(current.division.ownerOf(set, shard));
    }

    @Override
    public int shardOf(String key) {
      return (int) Long.remainderUnsigned(Hash.ofKey(key), count());
    }

    @Override
    public String toString() {
      return name() + " " + share.apply(set) + " of " + count();
    }
  }
}
