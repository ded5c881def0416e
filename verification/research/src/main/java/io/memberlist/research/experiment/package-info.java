/**
 * Runs simulation experiments in parallel, evaluates them and writes reports. The package {@code
 * paper} defines the experiments.
 *
 * <p>A <i>point</i> is one combination of parameters, and a <i>grid</i> lists an experiment's
 * points. A <i>gate</i> is a limit that must be met; a missed <i>goal</i> is only reported.
 *
 * <p>Start at {@link io.memberlist.research.experiment.Experiment}.
 */
@NullMarked
package io.memberlist.research.experiment;

import org.jspecify.annotations.NullMarked;
