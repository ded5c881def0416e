/**
 * What the relays for WebSocket and Spring Cloud Bus have in common.
 *
 * <p>{@code RelayChannel} carries their messages on a channel, and losses are counted. {@code
 * KeyRequirement}, in the package {@code config}, keeps both relays from running on a node that
 * anybody can send to.
 */
@NullMarked
package io.memberlist.spring.internal.relay;

import org.jspecify.annotations.NullMarked;
