/** Wraps Spring's scheduled tasks, for jobs and for ownership. */
@NullMarked
package io.memberlist.spring.internal.scheduling;

import org.jspecify.annotations.NullMarked;
