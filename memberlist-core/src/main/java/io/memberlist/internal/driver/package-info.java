/**
 * Runs a node on real threads and a {@code Transport}.
 *
 * <p>Start reading at {@link io.memberlist.internal.driver.ThreadedSession}. This package may
 * depend on every other, and is reached only through {@link
 * io.memberlist.internal.driver.MemberlistFactory}.
 */
@NullMarked
package io.memberlist.internal.driver;

import org.jspecify.annotations.NullMarked;
