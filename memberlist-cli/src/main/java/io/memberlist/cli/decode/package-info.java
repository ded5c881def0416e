/**
 * Decodes packets and streams from hex or capture files.
 *
 * <p>Start at {@link io.memberlist.cli.decode.DecodeCommand}. Its JSON is formatted like the {@code
 * decoded} field of the core's test vectors, whose README describes it. A malformed packet or
 * stream adds an {@code error} with its class and offset, and never aborts the command.
 */
@NullMarked
package io.memberlist.cli.decode;

import org.jspecify.annotations.NullMarked;
