package io.memberlist.internal.channel;

import io.memberlist.channel.Channel;
import org.jspecify.annotations.Nullable;

/**
 * What the handler of one channel is doing.
 *
 * @param thread the thread that is in a call, or null
 * @param runningNanos how long that call has taken so far
 * @param holdsUpOthers false if the channel only lends its thread, and nothing waits for it
 * @param calls the tasks and other calls that wait, without the messages
 */
public record HandlerState(
    String channel,
    @Nullable Thread thread,
    long runningNanos,
    boolean holdsUpOthers,
    long calls,
    Channel.Pending pending) {}
