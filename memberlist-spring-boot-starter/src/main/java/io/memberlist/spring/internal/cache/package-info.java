/**
 * Repeats cache evictions on other members. Not API.
 *
 * <p>{@code SharedCaches} notices changes in this application and applies those of others. {@code
 * SecondLevel} adds Hibernate's regions to them. The cluster module's {@code EvictionChannel}
 * carries the evictions, and decides when a cache must be cleared.
 */
@NullMarked
package io.memberlist.spring.internal.cache;

import org.jspecify.annotations.NullMarked;
