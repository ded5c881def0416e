/** Supports the lifecycle beans that start, restart and stop the node. Not API. */
@NullMarked
package io.memberlist.spring.internal.lifecycle;

import org.jspecify.annotations.NullMarked;
