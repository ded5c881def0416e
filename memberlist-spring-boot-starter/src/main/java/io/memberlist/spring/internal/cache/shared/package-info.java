/**
 * The caches whose evictions are repeated. {@code SharedCaches} detects local changes through
 * proxies, and {@code LiveCaches} applies those of other members.
 *
 * <ul>
 *   <li>{@code CacheCalls} sees the calls of the {@code Cache} API, and {@code LoadingView} those
 *       of {@code @Cacheable}.
 *   <li>{@code PutKind} and {@code ClearKind} decide what reaches other instances, from what {@code
 *       ReloadDetector} knows, and from {@code CodeRun}, which says whether every instance runs the
 *       calling code. {@code LocalChanges} sends it, and {@code Digest} compares values.
 *   <li>{@code KeyHistory} tells whether a load has overlapped an eviction, and {@code
 *       RunningLoads.drop} is the one way in which a copy is removed from a Spring cache.
 *       Hibernate's entries go through {@code Region}.
 * </ul>
 */
@NullMarked
package io.memberlist.spring.internal.cache.shared;

import org.jspecify.annotations.NullMarked;
