package io.memberlist.internal.wire;

/**
 * A message from the application.
 *
 * @param payload the application's bytes, without the type byte
 */
public record User(byte[] payload) implements Message {}
