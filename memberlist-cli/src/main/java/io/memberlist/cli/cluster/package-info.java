/**
 * Runs many nodes in this process and measures them.
 *
 * <p>Start at {@link io.memberlist.cli.cluster.ClusterCommand}. All nodes join through node 0.
 * After a pause, the idle cluster is measured, and then, by default, the middle node shuts down
 * without leaving. {@code convergeMs} runs from the creation of node 0 until every node has seen
 * every join. Heap per node is the growth of the live heap divided by the cluster size.
 */
@NullMarked
package io.memberlist.cli.cluster;

import org.jspecify.annotations.NullMarked;
