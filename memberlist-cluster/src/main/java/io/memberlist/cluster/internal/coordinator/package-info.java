/**
 * The coordinator. There is one {@code Duty} for its role, and one for each job that this instance
 * has added. A duty's {@code Line} says which instances can have it and in what order, its {@code
 * Succession} who has it, and its {@code DueTimes} and {@code Turns} what runs. Instances that are
 * alike stand in the same order in every line, so one of them has all duties.
 *
 * <p>{@link io.memberlist.cluster.internal.coordinator.Election} receives what happens on the
 * channel, and takes all duties through the same steps. Unless a class says otherwise, it is used
 * only in turn with the channel.
 */
@NullMarked
package io.memberlist.cluster.internal.coordinator;

import org.jspecify.annotations.NullMarked;
