/**
 * Adapts the ownership of {@code memberlist-cluster} to Spring.
 *
 * <p>{@code FirstRuns} repeats a periodic task that asked for its keys too early. {@code
 * SoleInstance}, in the parent package, lets a test's only instance own all keys at once.
 */
@NullMarked
package io.memberlist.spring.internal.ownership;

import org.jspecify.annotations.NullMarked;
