/**
 * The layers around messages: compound, compression, checksum, encryption, label and stream frames.
 *
 * <p>Start at {@link io.memberlist.internal.codec.PacketEncoder} and {@link
 * io.memberlist.internal.codec.PacketDecoder}. Only this package imports {@code javax.crypto}. It
 * may use the API package and {@code wire}.
 *
 * <p>Input is untrusted, so decoders stay within the bytes they were given, check each length
 * before allocating, and throw exceptions without a stack trace. Ciphers, LZW tables and buffers
 * are expensive to create, so each thread reuses its own.
 */
@NullMarked
package io.memberlist.internal.codec;

import org.jspecify.annotations.NullMarked;
