package io.memberlist.internal.channel;

import io.memberlist.channel.Channel;
import org.jspecify.annotations.Nullable;

/**
 * What the handler of one channel is doing.
 *
 * @param thread the thread that is in a call, or null
 * @param runningNanos how long that call has taken so far
 * @param holdsUpOthers false if a slow call delays nothing, because the channel has no handler and
 *     only runs tasks, and no call is queued
 * @param calls the number of queued tasks and other calls, not counting messages
 */
public record HandlerState(
    String channel,
    @Nullable Thread thread,
    long runningNanos,
    boolean holdsUpOthers,
    long calls,
    Channel.Pending pending) {}
