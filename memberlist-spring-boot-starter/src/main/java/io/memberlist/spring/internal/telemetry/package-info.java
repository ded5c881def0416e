/** Registers the meters of features, and carries traces in their messages. */
@NullMarked
package io.memberlist.spring.internal.telemetry;

import org.jspecify.annotations.NullMarked;
