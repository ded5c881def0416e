package io.memberlist.internal.channel;

import io.memberlist.Node;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Whom a message is for. Consecutive messages for equal recipients are stored together. */
sealed interface Recipients {

  /** The members with these names. */
  record Named(List<String> names) implements Recipients {}

  /**
   * The members that match a filter. The sender caches their send queues (links) here, under its
   * lock.
   */
  final class Matching implements Recipients {
    final Predicate<Node> filter;
    final boolean includesLocal;
    List<Link> links = List.of();

    /**
     * The buffer that computed the cached {@link #links}. The cache is valid only for that buffer,
     * because a restart of this node creates new buffers. A membership change also invalidates the
     * cache, which is detected through {@link #version}.
     */
    @Nullable ChannelBuffer channelBuffer;

    long version;

    Matching(Predicate<Node> filter, boolean includesLocal) {
      this.filter = filter;
      this.includesLocal = includesLocal;
    }
  }
}
