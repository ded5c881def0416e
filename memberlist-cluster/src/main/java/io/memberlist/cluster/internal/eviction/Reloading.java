package io.memberlist.cluster.internal.eviction;

/**
 * A cache whose missing entries an instance loads again.
 *
 * @param byLoader false if the application's code misses a key and then puts it
 */
public record Reloading(String cache, boolean byLoader) {}
