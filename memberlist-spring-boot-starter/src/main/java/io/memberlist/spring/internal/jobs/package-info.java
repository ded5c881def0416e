/**
 * Connects Spring's scheduler and proxies, and the starter's tags, with the coordinator.
 *
 * <p>{@code ScheduledJobs} knows which jobs an instance has, and {@code CronScheduler} supplies the
 * instant or period of a call. {@code JobCall} carries that, or a turn, to {@code JobGuard}, which
 * intercepts the call. {@code JobRunner} asks for the call's turn, and {@code JobRun} is one run.
 *
 * <p>{@code EarlyProxies} guards beans in a circular reference. {@code ManualRuns} serves {@code
 * runNow}, which the endpoint offers through {@code JobOperations}. {@code Occasions} tells which
 * skipped calls deserve a warning, and {@code JobTimes} knows when a job should have started.
 * {@code SoleInstance}, in the parent package, lets a test's only instance run jobs without an
 * election.
 */
@NullMarked
package io.memberlist.spring.internal.jobs;

import org.jspecify.annotations.NullMarked;
