/**
 * Support for testing Spring Boot applications with an in-memory cluster in virtual time.
 *
 * <p>Start at {@link io.memberlist.spring.test.AutoConfigureMemberlist} for whole applications, at
 * {@link io.memberlist.spring.test.MemberlistTest} for membership listeners alone.
 *
 * <p>A test drives the {@link io.memberlist.spring.test.TestCluster}, and lets a {@link
 * io.memberlist.spring.test.TestPeer} fail, leave or send messages. {@link
 * io.memberlist.spring.test.MemberlistEvents} records the published events, and {@link
 * io.memberlist.spring.test.MemberlistEventsAssert} checks them.
 */
@NullMarked
package io.memberlist.spring.test;

import org.jspecify.annotations.NullMarked;
