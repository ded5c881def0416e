/** Cluster events on their channel. Start at {@code EventChannel}. */
@NullMarked
package io.memberlist.spring.internal.events;

import org.jspecify.annotations.NullMarked;
