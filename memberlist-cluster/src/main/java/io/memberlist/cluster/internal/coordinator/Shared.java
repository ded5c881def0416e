package io.memberlist.cluster.internal.coordinator;

import io.memberlist.channel.Channel;
import io.memberlist.cluster.internal.standing.QuorumGuard;
import java.util.concurrent.Executor;

/**
 * The settings and services that all duties of one election share.
 *
 * @param inTurn runs a task serialized with the channel's handler, and re-evaluates all duties
 *     before and after it
 */
record Shared(
    CoordinatorSettings settings,
    Channel channel,
    Executor inTurn,
    Clocks clocks,
    Candidates candidates,
    QuorumGuard quorum,
    BlindPeriods blindPeriods,
    JoinWait joinWait,
    RunHistory history,
    JobRecords records,
    UnfinishedRuns unfinished,
    Skips skips) {}
