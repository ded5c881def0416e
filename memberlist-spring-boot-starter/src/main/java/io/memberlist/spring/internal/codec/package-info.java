/**
 * Turns events, requests and answers into bytes and back. Start at {@code PayloadWriter} and {@code
 * PayloadReader}; {@code JsonForm} says which JSON is sent.
 */
@NullMarked
package io.memberlist.spring.internal.codec;

import org.jspecify.annotations.NullMarked;
