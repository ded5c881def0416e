/**
 * Commands that query a cluster or application without joining it.
 *
 * <p>Start at {@link io.memberlist.cli.table.MembersCommand}.
 */
@NullMarked
package io.memberlist.cli.table;

import org.jspecify.annotations.NullMarked;
