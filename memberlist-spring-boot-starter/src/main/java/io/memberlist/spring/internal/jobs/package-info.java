/**
 * Connects Spring's scheduler and proxies, and the starter's tags, with the coordinator. A
 * <em>guarded</em> method is one with {@code @RunOnCoordinator}. A <em>turn</em> is the election's
 * permission to run it once.
 *
 * <p>{@code RunOnCoordinatorPostProcessor} finds the beans with such methods, and {@code
 * GuardedBeans} proxies them. {@code ScheduledJobs} lists this instance's jobs, and {@code
 * JobScheduler} supplies the due time or period of a call. {@code JobCall} carries that, or a turn,
 * to {@code JobGuard}, which intercepts the call. {@code JobRunner} requests the turn, and {@code
 * JobRun} is one run.
 *
 * <p>{@code EarlyProxies} guards beans in a circular reference. {@code ManualRuns} serves {@code
 * runNow}, which the endpoint offers through {@code JobOperations}. {@code DirectCalls} decides
 * what becomes of the calls that no scheduler makes, and {@code JobTimes} tracks when a job should
 * have started. {@code RepeatingTasks} finds the tasks that the scheduler has lost, and {@code
 * Interruption} tells the election when Spring stops waiting for runs. {@code SoleInstance}, in the
 * package {@code instances}, lets a test's only instance run jobs without an election.
 */
@NullMarked
package io.memberlist.spring.internal.jobs;

import org.jspecify.annotations.NullMarked;
