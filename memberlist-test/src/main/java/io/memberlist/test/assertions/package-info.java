/**
 * AssertJ assertions for clusters, members and membership events.
 *
 * <p>Start at {@link io.memberlist.test.assertions.MemberlistAssertions}.
 *
 * <p>Its {@code assertThat} returns a {@link io.memberlist.test.assertions.ClusterAssert} for a
 * whole cluster, a {@link io.memberlist.test.assertions.MemberlistAssert} for the view of one node,
 * a {@link io.memberlist.test.assertions.NodeAssert} for one member and an {@link
 * io.memberlist.test.assertions.EventHistoryAssert} for recorded events.
 */
@NullMarked
package io.memberlist.test.assertions;

import org.jspecify.annotations.NullMarked;
