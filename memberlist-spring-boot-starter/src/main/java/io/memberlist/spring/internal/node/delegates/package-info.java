/**
 * Gives the node its delegates. {@code DelegateBeans} combines the application's beans into one
 * delegate of each type, and {@code NodeDelegate} adds the starter's tags and message events.
 */
@NullMarked
package io.memberlist.spring.internal.node.delegates;

import org.jspecify.annotations.NullMarked;
