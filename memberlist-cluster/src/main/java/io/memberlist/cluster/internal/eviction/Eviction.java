package io.memberlist.cluster.internal.eviction;

import org.jspecify.annotations.Nullable;

/**
 * Tells a member to remove one entry of a cache, or all.
 *
 * @param key null for the whole cache
 */
public record Eviction(String cache, @Nullable KeyText key) {}
