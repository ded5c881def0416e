/**
 * Observers that measure failure detection, traffic and false deaths in a simulated cluster without
 * affecting it.
 */
@NullMarked
package io.memberlist.research.experiment.watch;

import org.jspecify.annotations.NullMarked;
