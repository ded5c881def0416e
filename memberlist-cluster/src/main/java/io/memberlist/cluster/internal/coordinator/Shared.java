package io.memberlist.cluster.internal.coordinator;

import io.memberlist.channel.Channel;
import io.memberlist.cluster.internal.standing.QuorumGuard;
import java.util.concurrent.Executor;

/**
 * The settings and services shared by all duties.
 *
 * @param inTurn runs a task serialized with the handling of election messages, and re-evaluates all
 *     those elections before and after it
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
    OpenRuns openRuns,
    Skips skips) {}
