/**
 * AssertJ assertions for clusters, members and membership events.
 *
 * <p>Start at {@link io.memberlist.test.assertions.MemberlistAssertions}.
 */
@NullMarked
package io.memberlist.test.assertions;

import org.jspecify.annotations.NullMarked;
