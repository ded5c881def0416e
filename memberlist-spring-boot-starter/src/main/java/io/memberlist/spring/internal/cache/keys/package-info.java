/** Encodes cache keys for other members, and decodes theirs. Start at {@code KeyCodec}. */
@NullMarked
package io.memberlist.spring.internal.cache.keys;

import org.jspecify.annotations.NullMarked;
