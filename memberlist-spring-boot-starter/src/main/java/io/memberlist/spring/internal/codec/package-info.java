/**
 * Turns events, requests and answers into bytes and back. Start at {@code PayloadWriter}, which
 * states the rule, and at {@code PayloadReader}.
 */
@NullMarked
package io.memberlist.spring.internal.codec;

import org.jspecify.annotations.NullMarked;
