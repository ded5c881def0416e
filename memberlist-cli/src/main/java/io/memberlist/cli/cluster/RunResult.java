package io.memberlist.cli.cluster;

import io.memberlist.cli.Json;

/**
 * The result of one run.
 *
 * @param converged whether every node saw all members in time
 * @param json the measurements, with the same fields as the Go test peer prints, for comparison
 *     with HashiCorp's library
 */
record RunResult(boolean converged, Json json) {}
