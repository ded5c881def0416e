/**
 * How fast and how large simulations are.
 *
 * <p>Start at {@link io.memberlist.research.measure.Speed}.
 */
@NullMarked
package io.memberlist.research.measure;

import org.jspecify.annotations.NullMarked;
