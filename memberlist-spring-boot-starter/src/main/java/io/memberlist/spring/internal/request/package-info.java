/**
 * Adapts requests to Spring: their handlers, payloads, meters and traces.
 *
 * <p>Start at {@code NodeRequests}. Requests are activated when {@code ClusterRequests} is injected
 * or {@code HandlerSearch} finds a handler. {@code Traces}, in the parent package, carries a trace
 * for requests and for events.
 */
@NullMarked
package io.memberlist.spring.internal.request;

import org.jspecify.annotations.NullMarked;
