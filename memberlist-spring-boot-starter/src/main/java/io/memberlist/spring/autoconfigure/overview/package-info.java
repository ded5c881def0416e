/**
 * Auto-configuration for the overview of all instances, and for the advice: a log message that
 * lists what may break once a second instance appears.
 *
 * <p>Exclude {@link
 * io.memberlist.spring.autoconfigure.overview.MemberlistOverviewAutoConfiguration} to disable both.
 * {@link io.memberlist.spring.autoconfigure.overview.MemberlistAdviceProperties} disables
 * individual items of the advice.
 */
@NullMarked
package io.memberlist.spring.autoconfigure.overview;

import org.jspecify.annotations.NullMarked;
