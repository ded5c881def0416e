/**
 * Commands that simulate clusters in virtual time, for experiments and random fault tests.
 *
 * <p>Start at {@link io.memberlist.cli.simulate.SimulateCommand}.
 */
@NullMarked
package io.memberlist.cli.simulate;

import org.jspecify.annotations.NullMarked;
