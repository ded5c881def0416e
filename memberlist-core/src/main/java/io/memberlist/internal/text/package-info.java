/** Reads and writes the text of settings. */
@NullMarked
package io.memberlist.internal.text;

import org.jspecify.annotations.NullMarked;
