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
     * The send buffer of the channel for which {@link #links}, the matching members' send queues,
     * were cached. They are valid only for this buffer, which a restart of this node replaces, and
     * until a member changes: while {@link #version} equals {@link Destinations#version()}.
     */
    @Nullable ChannelBuffer channelBuffer;

    long version;

    Matching(Predicate<Node> filter, boolean includesLocal) {
      this.filter = filter;
      this.includesLocal = includesLocal;
    }
  }
}
