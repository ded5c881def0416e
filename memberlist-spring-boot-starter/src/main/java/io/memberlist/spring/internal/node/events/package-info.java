/**
 * Publishes the node's events to Spring's listeners. They wait in the {@code EventQueue} for the
 * thread of {@code MemberlistEventPublisher}.
 */
@NullMarked
package io.memberlist.spring.internal.node.events;

import org.jspecify.annotations.NullMarked;
