/**
 * Asks all instances of the application for their state, and merges the answers.
 *
 * <p>Start at {@code Overview}, which puts the questions. {@code LocalReport} reads the state of
 * this instance from its {@code FeatureStatus} beans, {@code ReportChannel} asks and answers, and
 * {@code MergedReports} and {@code MergedJobs} merge the answers. {@code FailedMembers} tracks the
 * failed members and their replacements. {@code Problems} combines the problems that instances
 * report with those it finds itself, into one list for the live page, the endpoint and the command
 * line.
 */
@NullMarked
package io.memberlist.spring.internal.overview;

import org.jspecify.annotations.NullMarked;
