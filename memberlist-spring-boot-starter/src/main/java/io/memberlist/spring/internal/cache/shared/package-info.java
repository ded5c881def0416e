/**
 * The caches whose evictions are repeated. {@code SharedCaches} detects local changes through
 * proxies, and {@code LiveCaches} applies those of other members.
 *
 * <p>{@code Copies} has the rules for puts, for loads that overlap an eviction, and for entries
 * from before the start. {@code CacheCalls} applies them to the {@code Cache} API, and {@code
 * LoadingView} to {@code @Cacheable}. {@code Digest} compares values, and {@code Loads.drop} is the
 * one way in which a copy is removed.
 */
@NullMarked
package io.memberlist.spring.internal.cache.shared;

import org.jspecify.annotations.NullMarked;
