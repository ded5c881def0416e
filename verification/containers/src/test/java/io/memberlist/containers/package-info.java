/** Runs the manual's examples in real containers, on hosts that are made of namespaces. */
@NullMarked
package io.memberlist.containers;

import org.jspecify.annotations.NullMarked;
