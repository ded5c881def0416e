package io.memberlist.spring.internal.node.delegates;

import io.memberlist.Config;
import io.memberlist.Delegate;
import io.memberlist.broadcast.TransmitLimitedQueue;
import io.memberlist.spring.internal.node.tags.Identity;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Applies the {@link Identity} to a delegate that a {@code Config} bean or a customizer has set.
 */
public record IdentityDelegate(Delegate own, Identity identity) implements Delegate {

  public static Config addTo(Config config, Identity identity) {
    if (config.delegate() instanceof NodeDelegate) {
      return config;
    }
    var own =
        Objects.requireNonNullElseGet(config.delegate(), () -> new ReceivingDelegate(_ -> {}));
    return config.toBuilder().delegate(new IdentityDelegate(own, identity)).build();
  }

  @Override
  public void beforeStart() {
    identity.beforeStart();
    own.beforeStart();
  }

  @Override
  public byte[] nodeMeta(int limit) {
    return identity.complete(Objects.requireNonNullElse(own.nodeMeta(limit), new byte[0]));
  }

  @Override
  public void notifyMsg(byte[] message) {
    own.notifyMsg(message);
  }

  @Override
  public List<byte[]> getBroadcasts(int overhead, int limit) {
    return own.getBroadcasts(overhead, limit);
  }

  @Override
  public @Nullable TransmitLimitedQueue broadcastQueue() {
    return own.broadcastQueue();
  }

  @Override
  public byte[] localState(boolean join) {
    return own.localState(join);
  }

  @Override
  public void mergeRemoteState(byte[] state, boolean join) {
    own.mergeRemoteState(state, join);
  }
}
