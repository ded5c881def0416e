package io.memberlist.internal.wire;

/**
 * An application message.
 *
 * @param payload without the type byte
 */
public record User(byte[] payload) implements Message {}
