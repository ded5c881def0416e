package io.memberlist.cluster.internal.keys;

import io.memberlist.Keyring;
import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.channel.Channel;
import io.memberlist.cluster.keys.KeyringStore;
import io.memberlist.internal.UntrustedText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the steps of a key rotation or removal to the local keyring. The keyring's monitor guards
 * all fields.
 */
public final class KeyHolder {

  static final Logger log = LoggerFactory.getLogger("io.memberlist.cluster.keys");

  /**
   * How long to wait after a change of the primary key before a key is removed, so that packets
   * encrypted with the previous key can still arrive.
   */
  static final Duration DRAIN_TIME = Duration.ofSeconds(5);

  static final String UNENCRYPTED =
      "does not insist on encryption; give it a key, with 'memberlist.gossip-verify-incoming' and"
          + " 'memberlist.gossip-verify-outgoing' on";

  private static final String OVERTAKEN =
      "has restarted, or another call has reached its keys; repeat this one";

  private final Memberlist node;
  private final Channel channel;
  private final @Nullable KeyringStore store;
  private final Keyring ring;
  private final List<String> configured;
  private final Newcomers newcomers;

  private long ticket;

  // Transient, so that a JSON mapper that reads fields does not reach the encryption keys.
  private transient List<byte[]> keysAtClaim = List.of();

  /**
   * The keyring as the latest step of a key rotation or removal left it. If anything else has
   * changed the keyring since, the remaining steps of that rotation or removal are refused.
   */
  private Keyring.@Nullable Snapshot expected;

  private String primary;
  private long drainedAt;

  public KeyHolder(Memberlist node, Channel channel, @Nullable KeyringStore store) {
    this.node = node;
    this.channel = channel;
    this.store = store;
    ring = node.keyring().orElseGet(Keyring::empty);
    configured = fingerprints(ring);
    primary = configured.isEmpty() ? "" : configured.getFirst();
    newcomers = new Newcomers(ring, store);
    ring.handOver(newcomers);
  }

  public void close() {
    ring.handOver(null);
  }

  /**
   * Returns whether the node has a key and enforces encryption in both directions. Only then does a
   * request prove that its sender holds a key, and only then is it safe to send a key.
   */
  static boolean insistsOnEncryption(Memberlist node) {
    return node.keyring().map(Keyring::size).orElse(0) > 0
        && node.config().gossipVerifyIncoming()
        && node.config().gossipVerifyOutgoing();
  }

  public CompletionStage<Report> take(String member, Step step) {
    var caller = UntrustedText.escape(member); // The name is used only in log messages.
    if (step.kind() != Step.Kind.DRAIN) {
      return CompletableFuture.completedFuture(takeNow(caller, step));
    }
    var report = new CompletableFuture<Report>();
    channel.schedule(timeToDrain(), () -> report.complete(takeNow(caller, step)));
    return report;
  }

  /**
   * Returns how much longer to wait for packets encrypted with the previous primary key. The cap at
   * {@link #DRAIN_TIME} is needed because {@code channel.nanoTime()} goes back when the local node
   * restarts, which can leave the deadline {@code drainedAt} far in the future.
   */
  private Duration timeToDrain() {
    synchronized (ring) {
      long left = drainedAt - channel.nanoTime();
      return Duration.ofNanos(Math.max(0, Math.min(left, DRAIN_TIME.toNanos())));
    }
  }

  private Report takeNow(String caller, Step step) {
    if (!insistsOnEncryption(node)) {
      return Report.refusal(UNENCRYPTED);
    }
    synchronized (ring) {
      if (step.kind() != Step.Kind.CLAIM && !hasTicket(step)) {
        return Report.refusal(OVERTAKEN);
      }
      try {
        apply(caller, step);
      } catch (IOException | UncheckedIOException e) {
        log.warn("Refused a change of keys by {}, because they cannot be saved", caller, e);
        return Report.refusal("cannot save its keyring: " + e.getMessage());
      }
      newcomers.took(step);
      expected = ring.snapshot();
      var keys = fingerprints(ring);
      if (!primary.equals(keys.getFirst())) {
        primary = keys.getFirst();
        drainedAt = channel.nanoTime() + DRAIN_TIME.toNanos();
      }
      boolean outdated =
          store == null && !(configured.contains(primary) && keys.contains(configured.getFirst()));
      return new Report(
          "",
          ticket,
          keys,
          uncovered(node.members(), step),
          uncovered(node.missing(), step),
          outdated);
    }
  }

  @SuppressWarnings("ReferenceEquality") // A keyring returns the same snapshot until it changes.
  private boolean hasTicket(Step step) {
    return ring.snapshot() == expected
        && Long.valueOf(ticket).equals(step.tickets().get(node.config().name()));
  }

  private void apply(String caller, Step step) throws IOException {
    var named = ring.keys().stream().filter(key -> Fingerprints.of(key).equals(step.fingerprint()));
    var key = named.findFirst();
    switch (step.kind()) {
      case CLAIM -> {
        // Save the unchanged keys, to detect a broken store before any member changes its keys.
        save(ring);
        ticket = channel.random().nextLong();
        keysAtClaim = ring.keys();
      }
      case INSTALL -> change(caller, keys -> keys.add(step.key()));
      case USE -> change(caller, keys -> keys.use(key.orElseThrow()));
      case DRAIN -> {}
      case REMOVE -> change(caller, keys -> key.ifPresent(keys::remove));
      case UNDO ->
          change(
              caller,
              keys -> {
                keysAtClaim.forEach(keys::add);
                keys.use(keysAtClaim.getFirst());
              });
    }
  }

  /**
   * Applies a change to the keyring. The result is saved first, so that this member never confirms
   * or uses a key that it would lose in a crash.
   */
  private void change(String caller, Consumer<Keyring> change) throws IOException {
    var next = Keyring.of(ring.keys(), ring.snapshot().key(0));
    change.accept(next);
    var keys = fingerprints(next);
    if (!keys.equals(fingerprints(ring))) {
      save(next);
      change.accept(ring);
      log.info("{} has changed the keys to {}, of which the first encrypts", caller, keys);
    }
  }

  private void save(Keyring keys) throws IOException {
    if (store != null) {
      store.save(keys);
    }
  }

  private static List<String> fingerprints(Keyring ring) {
    return ring.keys().stream().map(Fingerprints::of).toList();
  }

  private static List<String> uncovered(List<Node> nodes, Step step) {
    return nodes.stream().map(Node::name).filter(n -> !step.tickets().containsKey(n)).toList();
  }
}
