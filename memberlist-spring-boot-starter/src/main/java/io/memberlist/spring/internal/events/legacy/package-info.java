/** Exchanges cluster events with members whose version has no channels. */
@NullMarked
package io.memberlist.spring.internal.events.legacy;

import org.jspecify.annotations.NullMarked;
