/**
 * Application events for membership changes, joins and messages.
 *
 * <p>Listen for {@link io.memberlist.spring.event.MemberlistEvent} to receive all of them, or for
 * {@link io.memberlist.spring.event.NodeEvent} to receive those about one member. A test that
 * creates an event needs an {@link io.memberlist.spring.event.EventOrigin}.
 */
@NullMarked
package io.memberlist.spring.event;

import org.jspecify.annotations.NullMarked;
