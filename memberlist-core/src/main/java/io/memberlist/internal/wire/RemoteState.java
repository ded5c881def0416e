package io.memberlist.internal.wire;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A decoded push/pull message.
 *
 * @param join whether the exchange is part of a join
 * @param nodes the sender's records, in wire order
 * @param userState the delegate's state, or null if there is none; never empty
 */
public record RemoteState(boolean join, List<PushNodeState> nodes, byte @Nullable [] userState) {}
