package io.memberlist.spring.internal.ownership;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.cluster.ManagedOwnership;
import io.memberlist.cluster.Owners;
import io.memberlist.cluster.Ownership;
import io.memberlist.cluster.Shards;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Gives all keys to an instance while it is alone and ready, and otherwise delegates to the real
 * ownership.
 */
final class SoleOwnership implements Ownership {

  private final ManagedOwnership shared;
  private final Memberlist node;
  private final BooleanSupplier alone;

  SoleOwnership(ManagedOwnership shared, Memberlist node, BooleanSupplier alone) {
    this.shared = shared;
    this.node = node;
    this.alone = alone;
  }

  /**
   * Returns whether this instance owns all keys. {@code alone} goes by application tags, so this
   * also checks the real ownership, which can include a test's simulated peers that have no tag.
   */
  private boolean ownsAll() {
    return alone.getAsBoolean()
        && shared.instances().stream().allMatch(each -> each.name().equals(node.config().name()));
  }

  private Optional<Node> soleOwner() {
    return ownsAll() ? node.node(node.config().name()) : Optional.empty();
  }

  @Override
  public boolean isMine(String key) {
    Objects.requireNonNull(key, "The key is null; only a string can have an owner");
    // Until the real ownership has keys, ask it last, because it would log that it owns none.
    return shared.status() == ManagedOwnership.Status.OWNING
        ? shared.isMine(key) || ownsAll()
        : ownsAll() || shared.isMine(key);
  }

  @Override
  public Optional<Node> ownerOf(String key) {
    return shared.ownerOf(key).or(this::soleOwner);
  }

  @Override
  public List<Node> instances() {
    return soleOwner().map(List::of).orElseGet(shared::instances);
  }

  @Override
  public Shards shards(String name, int count) {
    return new SoleShards(shared.shards(name, count));
  }

  @Override
  public CompletionStage<Void> whenKnown() {
    return shared.whenKnown();
  }

  @Override
  public Owners of(String application) {
    return shared.of(application);
  }

  @Override
  public String toString() {
    return "Ownership[instances=" + instances() + "]";
  }

  private final class SoleShards implements Shards {

    private final Shards shards;

    SoleShards(Shards shards) {
      this.shards = shards;
    }

    @Override
    public String name() {
      return shards.name();
    }

    @Override
    public int count() {
      return shards.count();
    }

    @Override
    public Set<Integer> mine() {
      return ownsAll()
          ? Collections.unmodifiableSet(new TreeSet<>(IntStream.range(0, count()).boxed().toList()))
          : shards.mine();
    }

    @Override
    public Optional<Node> ownerOf(int shard) {
      return shards.ownerOf(shard).or(SoleOwnership.this::soleOwner);
    }

    @Override
    public int shardOf(String key) {
      return shards.shardOf(key);
    }

    @Override
    public String toString() {
      return name() + " " + mine() + " of " + count();
    }
  }
}
