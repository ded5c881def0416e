/**
 * Combines the application's delegate beans into the delegates of the node. Not API.
 *
 * <p>{@code DelegateBeans} builds one composite for each type of delegate.
 */
@NullMarked
package io.memberlist.spring.internal.delegate;

import org.jspecify.annotations.NullMarked;
