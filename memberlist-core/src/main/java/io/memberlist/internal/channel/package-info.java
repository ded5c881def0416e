/**
 * Implements channels. Every pair of sender and receiver has one numbered byte stream per channel,
 * called a link, whose frames travel in an extra field of pings and acks that other implementations
 * ignore. {@code Sender} and {@code Receiver} are its two ends. The clock, the threads and the
 * network come from a {@code ChannelHost}.
 */
@NullMarked
package io.memberlist.internal.channel;

import org.jspecify.annotations.NullMarked;
