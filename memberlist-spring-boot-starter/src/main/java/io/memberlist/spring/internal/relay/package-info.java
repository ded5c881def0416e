/** What the relays for WebSocket and Spring Cloud Bus have in common. */
@NullMarked
package io.memberlist.spring.internal.relay;

import org.jspecify.annotations.NullMarked;
