/** What only this project's own tests use of the simulator. This package uses {@code time}. */
@NullMarked
package io.memberlist.simulator.internal;

import org.jspecify.annotations.NullMarked;
