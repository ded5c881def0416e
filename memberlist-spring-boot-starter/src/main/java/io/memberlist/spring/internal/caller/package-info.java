/** Lets one feature tell another what code a thread is in. Not API. */
@NullMarked
package io.memberlist.spring.internal.caller;

import org.jspecify.annotations.NullMarked;
