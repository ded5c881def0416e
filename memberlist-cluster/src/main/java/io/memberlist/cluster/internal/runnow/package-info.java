/**
 * Runs a job on demand, on the instance that holds the job.
 *
 * <ol>
 *   <li>The caller sends that instance one request and never retries, so a job cannot run twice.
 *   <li>The instance refuses, or runs the job and reports the outcome. It sends heartbeats while
 *       the job is running. For a direct call, it reports a run that has begun since the call
 *       instead, if there is one.
 *   <li>The caller gives up when that instance goes away or its heartbeats stop.
 * </ol>
 *
 * <p>An <i>instance</i> is a running application, and it <i>holds</i> a job if it is elected to run
 * it. A <i>run</i> is one execution of a job, and a <i>turn</i> is the permission for one run.
 * Section 27 of {@code docs/dev/extensions.md} describes the messages, and {@code
 * docs/dev/coordinator.md} how an on-demand run delays scheduled runs.
 */
@NullMarked
package io.memberlist.cluster.internal.runnow;

import org.jspecify.annotations.NullMarked;
