/**
 * The protocol's timers, and the formulas that scale them with the cluster size.
 *
 * <p>Callers pass the time in. This package uses no other package of the library.
 */
@NullMarked
package io.memberlist.internal.timing;

import org.jspecify.annotations.NullMarked;
