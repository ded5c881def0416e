/**
 * Runs a job on demand, on the instance that has it.
 *
 * <ol>
 *   <li>The caller asks that instance once, and never again, so a job cannot run twice.
 *   <li>The instance refuses, or runs the job and reports the outcome. Meanwhile it says at
 *       intervals that the run goes on.
 *   <li>The caller gives up when that instance goes away or falls silent.
 * </ol>
 */
@NullMarked
package io.memberlist.cluster.internal.runnow;

import org.jspecify.annotations.NullMarked;
