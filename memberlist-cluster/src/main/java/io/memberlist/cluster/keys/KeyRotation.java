package io.memberlist.cluster.keys;

import io.memberlist.Keyring;
import io.memberlist.Memberlist;
import io.memberlist.cluster.internal.keys.Call;
import io.memberlist.cluster.internal.keys.Fingerprints;
import io.memberlist.cluster.internal.keys.KeyHolder;
import io.memberlist.cluster.internal.keys.Step;
import io.memberlist.cluster.internal.request.RequestChannel;
import io.memberlist.cluster.request.RequestLimits;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Changes the encryption key on all members. A member takes part by opening one.
 *
 * <p>A call may be interrupted at any moment, or overlap with another one: all members can still
 * read each other, and the call can be repeated. Its future fails with a {@link
 * KeyRotationException} while a member is missing, does not take part, does not insist on
 * encryption or cannot save its keys.
 *
 * <p>Until the old key is removed, a node that starts with it and takes part gets the new one from
 * its seed. The new key travels under the old one, so this does not cure a leak. All methods may be
 * called from any thread, and none blocks.
 */
public final class KeyRotation implements AutoCloseable {

  /** One handler at a time keeps the steps of a call in their order. */
  private static final RequestLimits LIMITS =
      new RequestLimits(Call.STEP_TIMEOUT, 64, RequestLimits.DEFAULT.maxBytes(), 1);

  private final Memberlist node;
  private final RequestChannel requests;
  private final KeyHolder holder;
  private final Set<String> dismissed = ConcurrentHashMap.newKeySet();

  private KeyRotation(Memberlist node, @Nullable KeyringStore store) {
    this.node = node;
    requests = RequestChannel.open(node, "memberlist.keys", LIMITS);
    holder = new KeyHolder(node, requests.channel(), store);
    requests.handle(Step.TYPE, holder::take);
  }

  /**
   * Lets a node take part. Call this before the node starts.
   *
   * @param store null if the node always starts with the keys of its configuration
   */
  public static KeyRotation open(Memberlist node, @Nullable KeyringStore store) {
    return new KeyRotation(node, store);
  }

  /** Returns the name of a key: the first 8 bytes of its SHA-256 hash, in hexadecimal digits. */
  public static String fingerprint(byte[] key) {
    return Fingerprints.of(key);
  }

  /**
   * Installs a key on all members and, when all have confirmed that, makes it their primary key.
   *
   * @throws io.memberlist.InvalidKeyException unless the key has 16, 24 or 32 bytes
   */
  public CompletableFuture<ClusterKeys> rotate(byte[] key) {
    Keyring.validate(key);
    return new Call(node, requests, dismissed, fingerprint(key)).rotate(key.clone());
  }

  /**
   * Removes a key from all members, unless one of them encrypts with it. If one did so within the
   * last 5 s, the call waits for its packets to arrive.
   *
   * @throws IllegalArgumentException if the text is not a {@link #fingerprint}
   */
  public CompletableFuture<ClusterKeys> remove(String fingerprint) {
    return new Call(node, requests, dismissed, Fingerprints.parse(fingerprint)).remove();
  }

  /**
   * Lets this node's calls go on without a member that is gone for good, although others still miss
   * it. This node must also {@link Memberlist#forget} it.
   */
  public void dismiss(String member) {
    dismissed.add(member);
  }

  /**
   * Asks all members which failed ones they wait for. A node that has started since a failure does
   * not know of it. Like any call, this makes one that is under way fail.
   */
  public CompletableFuture<Set<String>> missing() {
    return new Call(node, requests, dismissed, "").missing();
  }

  /** Stops taking part, and fails the calls that this node is making. */
  @Override
  public void close() {
    holder.close();
    requests.close();
  }
}
