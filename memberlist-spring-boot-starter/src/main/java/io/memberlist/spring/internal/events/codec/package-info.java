/** What the codecs of cluster events build on. */
@NullMarked
package io.memberlist.spring.internal.events.codec;

import org.jspecify.annotations.NullMarked;
