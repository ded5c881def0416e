/**
 * Passes tasks to other threads during a shortage of threads.
 *
 * <p>A <i>shortage</i> is a time in which the JVM cannot create a thread, as at a container's limit
 * of processes. An executor then throws an {@link OutOfMemoryError}, and a pool may have queued the
 * task before it does. A <i>hand-off</i> is the passing of a task to an executor.
 */
@NullMarked
package io.memberlist.cluster.internal.handoff;

import org.jspecify.annotations.NullMarked;
