/** Helpers for the codecs of cluster events. */
@NullMarked
package io.memberlist.spring.internal.events.codec;

import org.jspecify.annotations.NullMarked;
