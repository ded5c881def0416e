package io.memberlist.spring.cluster;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Skips calls to the annotated method unless this instance is the application's coordinator. Meant
 * for {@code @Scheduled} methods. Best effort, not a lock; see {@link MemberlistCoordinator}.
 *
 * <p>The method must be called from outside its bean, and must not be private, static or final. A
 * skipped call returns null, zero or an empty result. A reactive method is guarded at each
 * subscription.
 *
 * <p>Each due time of a cron schedule runs once, also across a change of coordinator. Any other
 * call is deferred while there is no coordinator at the start or in a hand-over, and then runs once
 * if this instance gets the role.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface RunOnCoordinator {}
