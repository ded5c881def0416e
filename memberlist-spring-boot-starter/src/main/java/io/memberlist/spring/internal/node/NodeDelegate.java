package io.memberlist.spring.internal.node;

import io.memberlist.Delegate;
import io.memberlist.NodeMetadataException;
import io.memberlist.Tags;
import io.memberlist.broadcast.TransmitLimitedQueue;
import io.memberlist.spring.internal.ServiceTags;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.function.SingletonSupplier;

/**
 * The delegate of the auto-configured node. It announces the tags unless the application's {@link
 * Delegate} bean supplies metadata, and forwards messages and state.
 */
final class NodeDelegate implements TagsDelegate {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.delegates");

  private final DelegateBeans beans;
  private final AnnouncedTags tags;
  private final SingletonSupplier<Delegate> target;

  /** Creates a delegate that passes messages to {@code messageEvents} if no bean handles them. */
  NodeDelegate(DelegateBeans beans, AnnouncedTags tags, Consumer<byte[]> messageEvents) {
    this.beans = beans;
    this.tags = tags;
    this.target = SingletonSupplier.of(() -> beans.messageDelegate(messageEvents));
  }

  /** Creates all delegate beans, on the thread that starts the node. */
  @Override
  public void beforeStart() {
    tags.beginLife();
    beans.resolve();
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
    boolean namesService = Tags.isTagMap(meta) && Tags.decode(meta).containsKey(ServiceTags.APP);
    if (!tags.replacedByDelegate() && !namesService) {
      log.warn(
          "Delegate bean '{}' supplies the node metadata, so this application is not announced"
              + " as an instance of a service, unless it adds the tags of the NodeTags bean:"
              + " Tags.encode(nodeTags.all()). Membership works without them. Stop all instances to"
              + " add them, because a rolling restart would run every job twice",
          bean);
    }
    tags.replacedByDelegate(true);
    return meta.length > limit && Tags.isTagMap(meta) ? withoutLife(meta) : meta;
  }

  /** A bean may add tags of its own to the starter's, and the life must not take their room. */
  private static byte[] withoutLife(byte[] meta) {
    var rest = new LinkedHashMap<>(Tags.decode(meta));
    return rest.remove(ServiceTags.LIFE) == null ? meta : Tags.encode(rest);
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
