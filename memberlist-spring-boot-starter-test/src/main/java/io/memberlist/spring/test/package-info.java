/**
 * Support for testing Spring Boot applications with an in-memory cluster in virtual time.
 *
 * <p>Start at {@link io.memberlist.spring.test.AutoConfigureMemberlist} for whole applications, at
 * {@link io.memberlist.spring.test.MemberlistTest} for membership listeners alone.
 */
@NullMarked
package io.memberlist.spring.test;

import org.jspecify.annotations.NullMarked;
