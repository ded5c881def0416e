/**
 * Knows the libraries behind Spring's caches. {@code Store} is a cache's native store, {@code
 * Stores} tells local ones from shared ones, and {@code UnknownKinds} refuses the rest.
 */
@NullMarked
package io.memberlist.spring.internal.cache.stores;

import org.jspecify.annotations.NullMarked;
