/**
 * Auto-configuration for the view of all instances, and for the advice at the second instance.
 *
 * <p>Exclude {@link
 * io.memberlist.spring.autoconfigure.overview.MemberlistOverviewAutoConfiguration} to have neither.
 * {@link io.memberlist.spring.autoconfigure.overview.MemberlistAdviceProperties} switches single
 * items of the advice off.
 */
@NullMarked
package io.memberlist.spring.autoconfigure.overview;

import org.jspecify.annotations.NullMarked;
