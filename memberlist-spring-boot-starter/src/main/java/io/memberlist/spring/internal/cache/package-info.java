/**
 * Repeats cache evictions on other members. Not API.
 *
 * <p>{@code SharedCaches} notices changes in this application and applies those of others. {@code
 * EvictionChannel} carries them and decides when a cache must be cleared; it does not use Spring,
 * and runs on the node's clock.
 */
@NullMarked
package io.memberlist.spring.internal.cache;

import org.jspecify.annotations.NullMarked;
