/**
 * Looks at the application's beans without creating them, and provides the threads that call them.
 */
@NullMarked
package io.memberlist.spring.internal.beans;

import org.jspecify.annotations.NullMarked;
