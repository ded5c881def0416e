/**
 * Joins the cluster. {@code JoinTask} contacts the {@code Seeds}, and shows its progress on the
 * {@code JoinBoard}. {@code UnfinishedJoin} lets a short-lived application finish its join before
 * it leaves.
 */
@NullMarked
package io.memberlist.spring.internal.node.join;

import org.jspecify.annotations.NullMarked;
