/**
 * Creates the proxies of caches and their managers, and finds what a proxy would hide. Start at
 * {@code Proxies}.
 */
@NullMarked
package io.memberlist.spring.internal.cache.proxies;

import org.jspecify.annotations.NullMarked;
