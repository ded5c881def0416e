/** Finds the caller's transaction, blocking or reactive, and holds tasks back until it ends. */
@NullMarked
package io.memberlist.spring.internal.transaction;

import org.jspecify.annotations.NullMarked;
