/** Finds what an application still does per instance. */
@NullMarked
package io.memberlist.spring.internal.advice;

import org.jspecify.annotations.NullMarked;
