/**
 * Runs ordinary nodes in virtual time, on a virtual network. Whatever would wait for a thread or a
 * socket in production is an event on the clock here.
 *
 * <p>Start at {@link io.memberlist.simulator.node.SimNode}. This package uses {@code time} and
 * {@code network}.
 */
@NullMarked
package io.memberlist.simulator.node;

import org.jspecify.annotations.NullMarked;
