/** Writes the files that a node keeps across restarts. */
@NullMarked
package io.memberlist.internal.file;

import org.jspecify.annotations.NullMarked;
