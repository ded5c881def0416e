package io.memberlist.spring.internal.codec;

/**
 * An event, request or answer as bytes.
 *
 * @param codec the name of the codec that has written it
 * @param common whether the body is the standard mapper's JSON, which every application can read
 */
public record Payload(String codec, byte[] body, boolean common) {}
