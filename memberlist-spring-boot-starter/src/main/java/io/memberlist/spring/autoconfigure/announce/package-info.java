/**
 * Announces the application as a service instance. Does not require Spring Cloud.
 *
 * <p>Start at {@link io.memberlist.spring.autoconfigure.announce.ServiceAnnouncement}.
 */
@NullMarked
package io.memberlist.spring.autoconfigure.announce;

import org.jspecify.annotations.NullMarked;
