/**
 * The metrics of a node.
 *
 * <p>Start at {@link io.memberlist.metrics.Metric}. Uses no other package of the library.
 *
 * <p>{@link io.memberlist.metrics.Statistics} holds the counters and gauges of a node. A {@link
 * io.memberlist.metrics.MetricsListener} receives individual timings and samples.
 */
@NullMarked
package io.memberlist.metrics;

import org.jspecify.annotations.NullMarked;
