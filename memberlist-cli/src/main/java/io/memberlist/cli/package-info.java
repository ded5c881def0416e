/**
 * The command-line tool, with one class per command.
 *
 * <p>Start at {@link io.memberlist.cli.Main}. Programs parse the {@code --json} output, so fields
 * may be added, but existing ones must keep their names and meaning.
 */
@NullMarked
package io.memberlist.cli;

import org.jspecify.annotations.NullMarked;
