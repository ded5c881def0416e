/**
 * Application events for membership changes, joins and messages.
 *
 * <p>Start at {@link io.memberlist.spring.event.MemberlistEvent}.
 */
@NullMarked
package io.memberlist.spring.event;

import org.jspecify.annotations.NullMarked;
