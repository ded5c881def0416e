/**
 * Code shared by the relays for WebSocket and Spring Cloud Bus.
 *
 * <p>{@code RelayChannel} carries their messages and counts losses. {@code KeyRequirement}, in the
 * package {@code config}, keeps both relays from running on a node that anybody can send to.
 */
@NullMarked
package io.memberlist.spring.internal.relay;

import org.jspecify.annotations.NullMarked;
