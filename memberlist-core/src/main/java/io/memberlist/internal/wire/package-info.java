/**
 * The protocol's messages as records, and their msgpack encoding. This package knows nothing of
 * packets, encryption or sockets.
 *
 * <p>Start at {@link io.memberlist.internal.wire.Message}. {@code MessageReader} decodes, {@code
 * MessageWriter} encodes, and {@code BodySchema} lists the fields of each type. Only this package
 * imports msgpack-core. It may use the API package.
 */
@NullMarked
package io.memberlist.internal.wire;

import org.jspecify.annotations.NullMarked;
