/** Implements requests on one channel, whose own thread never runs the application's code. */
@NullMarked
package io.memberlist.cluster.internal.request;

import org.jspecify.annotations.NullMarked;
