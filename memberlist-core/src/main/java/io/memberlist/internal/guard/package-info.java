/**
 * Keeps the library's threads running despite exceptions and a slow log.
 *
 * <p>This package depends on no other package of the library.
 */
@NullMarked
package io.memberlist.internal.guard;

import org.jspecify.annotations.NullMarked;
