/**
 * Connects the simple STOMP brokers of an application's instances.
 *
 * <p>{@code Handling} runs the application's interceptors before a message is relayed, and {@code
 * LocalBroker} decides who gets it on the other instances. {@code ClientOrder} and {@code
 * PublishOrder} keep inbound and outbound messages in order.
 */
@NullMarked
package io.memberlist.spring.internal.websocket;

import org.jspecify.annotations.NullMarked;
