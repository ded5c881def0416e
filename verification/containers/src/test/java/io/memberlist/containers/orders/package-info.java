/** The application in the manual's image {@code example/orders}. */
@NullMarked
package io.memberlist.containers.orders;

import org.jspecify.annotations.NullMarked;
