/**
 * Named channels, which carry an application's messages between members. Open one with {@link
 * io.memberlist.Memberlist#channel}; {@link io.memberlist.channel.Channel} states what it promises.
 *
 * <p>A {@link io.memberlist.channel.ChannelHandler} receives the messages, and is told of a {@link
 * io.memberlist.channel.Gap} if it may have missed some, or of a {@link
 * io.memberlist.channel.Refusal} if a member cannot take them. An {@link
 * io.memberlist.channel.Audience} selects the members to send to. A {@link
 * io.memberlist.channel.NodeWatcher} follows the node and its member list on the channel's thread.
 */
@NullMarked
package io.memberlist.channel;

import org.jspecify.annotations.NullMarked;
