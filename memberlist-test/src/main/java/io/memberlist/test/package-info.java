/**
 * Support for testing applications that use memberlist, with whole clusters in virtual time (no
 * sockets or waiting) or real nodes on loopback.
 *
 * <p>Start at {@link io.memberlist.test.MemberlistCluster} with JUnit, at {@link
 * io.memberlist.test.VirtualCluster} without. For assertions, see {@link
 * io.memberlist.test.assertions.MemberlistAssertions}.
 *
 * <p>A {@link io.memberlist.test.VirtualClusterBuilder} or {@link
 * io.memberlist.test.RealClusterBuilder} creates a {@link io.memberlist.test.Cluster}, and a {@link
 * io.memberlist.test.NodeConfigurer} adjusts its nodes. A test stops, restarts and inspects each
 * {@link io.memberlist.test.ClusterNode}, which is a {@link io.memberlist.test.VirtualNode} or a
 * {@link io.memberlist.test.RealNode}. The {@link io.memberlist.test.EventHistory} records every
 * membership event as a {@link io.memberlist.test.Notice}. A failed test carries a {@link
 * io.memberlist.test.ClusterReport} that says how to repeat the run.
 */
@NullMarked
package io.memberlist.test;

import org.jspecify.annotations.NullMarked;
