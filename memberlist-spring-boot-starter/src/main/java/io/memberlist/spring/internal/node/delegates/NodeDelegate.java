package io.memberlist.spring.internal.node.delegates;

import io.memberlist.Delegate;
import io.memberlist.NodeMetadataException;
import io.memberlist.broadcast.TransmitLimitedQueue;
import io.memberlist.spring.internal.node.tags.AnnouncedTags;
import io.memberlist.spring.internal.node.tags.Identity;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

/**
 * The delegate of the auto-configured node. It announces the tags unless the application's {@link
 * Delegate} bean supplies metadata, and forwards messages and state.
 */
public final class NodeDelegate implements TagsDelegate {

  private final DelegateBeans beans;
  private final AnnouncedTags tags;
  private final Identity identity;
  private final SingletonSupplier<Delegate> target;

  /** Creates a delegate that passes messages to {@code messageEvents} if no bean handles them. */
  public NodeDelegate(
      DelegateBeans beans, AnnouncedTags tags, Identity identity, Consumer<byte[]> messageEvents) {
    this.beans = beans;
    this.tags = tags;
    this.identity = identity;
    this.target = SingletonSupplier.of(() -> beans.messageDelegate(messageEvents));
  }

  /** Creates all delegate beans, on the thread that starts the node. */
  @Override
  public void beforeStart() {
    beans.resolve();
    identity.beforeStart(); // A delegate bean may need a feature.
    target.obtain().beforeStart();
  }

  @Override
  public byte[] nodeMeta(int limit) {
    tags.refresh();
    if (target.obtain() instanceof ApplicationDelegate bean) {
      var meta = bean.nodeMeta(limit);
      if (meta.length > 0) {
        return tags.acceptOrUndo(() -> replaceTags(bean.beanName(), meta, limit));
      }
    }
    tags.replacedByDelegate(false);
    return tags.acceptOrUndo(() -> tags.encode(limit));
  }

  private byte[] replaceTags(String bean, byte[] meta, int limit) {
    if (!tags.application().isEmpty()) {
      throw new NodeMetadataException(
          "Both 'memberlist.tags' and Delegate bean '%s' supply node metadata.".formatted(bean),
          meta.length,
          limit);
    }
    tags.replacedByDelegate(true);
    return identity.complete(meta);
  }

  @Override
  public void notifyMsg(byte[] message) {
    if (!beans.haveEnded()) {
      target.obtain().notifyMsg(message);
    }
  }

  @Override
  public List<byte[]> getBroadcasts(int overhead, int limit) {
    return target.obtain().getBroadcasts(overhead, limit);
  }

  @Override
  public @Nullable TransmitLimitedQueue broadcastQueue() {
    return target.obtain().broadcastQueue();
  }

  @Override
  public byte[] localState(boolean join) {
    return target.obtain().localState(join);
  }

  @Override
  public void mergeRemoteState(byte[] state, boolean join) {
    target.obtain().mergeRemoteState(state, join);
  }
}
