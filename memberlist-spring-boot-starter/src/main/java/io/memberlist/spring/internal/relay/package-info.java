/**
 * Code shared by the relays for WebSocket and Spring Cloud Bus.
 *
 * <p>{@code RelayChannel} carries their messages and counts losses.
 */
@NullMarked
package io.memberlist.spring.internal.relay;

import org.jspecify.annotations.NullMarked;
