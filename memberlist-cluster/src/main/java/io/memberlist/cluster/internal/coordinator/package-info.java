/**
 * The coordinator. {@link io.memberlist.cluster.internal.coordinator.Election} receives what
 * happens on the channel, {@code Succession} decides who has the role, and {@code DueTimes} decides
 * which due times run. Unless a class says otherwise, it is used only in turn with the channel.
 */
@NullMarked
package io.memberlist.cluster.internal.coordinator;

import org.jspecify.annotations.NullMarked;
