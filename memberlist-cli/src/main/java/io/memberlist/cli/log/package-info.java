/**
 * A minimal SLF4J backend for the library's log.
 *
 * <p>Start at {@link io.memberlist.cli.log.LogTarget}.
 */
@NullMarked
package io.memberlist.cli.log;

import org.jspecify.annotations.NullMarked;
