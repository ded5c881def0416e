/** Combines the application's delegate beans into the delegates of the node. Not API. */
@NullMarked
package io.memberlist.spring.internal.delegate;

import org.jspecify.annotations.NullMarked;
