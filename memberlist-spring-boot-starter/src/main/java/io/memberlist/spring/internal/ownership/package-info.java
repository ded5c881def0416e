/** Adapts the ownership of {@code memberlist-cluster} to Spring. */
@NullMarked
package io.memberlist.spring.internal.ownership;

import org.jspecify.annotations.NullMarked;
