/** Asks all instances of the application for their state, and merges the answers. */
@NullMarked
package io.memberlist.spring.internal.overview;

import org.jspecify.annotations.NullMarked;
