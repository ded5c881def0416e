/**
 * The timers of the protocol, and how their durations grow with the cluster.
 *
 * <p>The time is passed in. Uses no other package of the library.
 */
@NullMarked
package io.memberlist.internal.timing;

import org.jspecify.annotations.NullMarked;
