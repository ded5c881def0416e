/**
 * The member table, its immutable view, and the checks of a peer's table in a push/pull.
 *
 * <p>This package does no I/O. It may use the API package and {@code wire}.
 */
@NullMarked
package io.memberlist.internal.table;

import org.jspecify.annotations.NullMarked;
