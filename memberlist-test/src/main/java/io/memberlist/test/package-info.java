/**
 * Support for testing applications that use memberlist, with whole clusters in virtual time (no
 * sockets or waiting) or real nodes on loopback.
 *
 * <p>Start at {@link io.memberlist.test.MemberlistCluster} with JUnit, at {@link
 * io.memberlist.test.VirtualCluster} without. For assertions, see {@link
 * io.memberlist.test.assertions.MemberlistAssertions}.
 */
@NullMarked
package io.memberlist.test;

import org.jspecify.annotations.NullMarked;
