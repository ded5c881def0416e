package io.memberlist.internal.channel;

import io.memberlist.channel.Channel;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of what the handler of one channel is doing.
 *
 * @param thread the thread that is running a handler call or a task, or null
 * @param runningNanos how long that call or task has taken so far
 * @param holdsUpOthers whether a slow call can delay other work: true if the channel has a message
 *     handler, or if more calls are queued
 * @param calls the number of queued tasks and other calls, not counting messages
 * @param pending how many messages wait for the handler, and the age of the oldest
 */
public record HandlerState(
    String channel,
    @Nullable Thread thread,
    long runningNanos,
    boolean holdsUpOthers,
    long calls,
    Channel.Pending pending) {}
