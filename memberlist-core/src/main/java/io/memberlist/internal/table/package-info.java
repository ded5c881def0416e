/**
 * The member table, its immutable view, and how it compares with the table of a peer.
 *
 * <p>Like the core, it does no I/O. May use the API package and {@code wire}.
 */
@NullMarked
package io.memberlist.internal.table;

import org.jspecify.annotations.NullMarked;
