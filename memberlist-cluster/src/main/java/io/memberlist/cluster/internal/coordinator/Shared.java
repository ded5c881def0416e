package io.memberlist.cluster.internal.coordinator;

import io.memberlist.channel.Channel;
import io.memberlist.cluster.internal.standing.QuorumGuard;
import java.util.concurrent.Executor;

/**
 * What all duties of one election have in common.
 *
 * @param inTurn runs a task in turn with the channel, and then decides anew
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
