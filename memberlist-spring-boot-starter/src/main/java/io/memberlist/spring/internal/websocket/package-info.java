/** Connects the simple STOMP brokers of an application's instances. */
@NullMarked
package io.memberlist.spring.internal.websocket;

import org.jspecify.annotations.NullMarked;
