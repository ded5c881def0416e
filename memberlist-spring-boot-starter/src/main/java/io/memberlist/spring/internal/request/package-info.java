/** Adapts requests to Spring: their handlers, payloads, meters and traces. */
@NullMarked
package io.memberlist.spring.internal.request;

import org.jspecify.annotations.NullMarked;
